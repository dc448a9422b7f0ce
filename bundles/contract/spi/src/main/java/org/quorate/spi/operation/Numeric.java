package org.quorate.spi.operation;

/** A numeric field of a configuration file. It is written as a number, or as a string if the file does not contain a valid one. */
public record Numeric(String text) {
    /** Returns a {@link Long}, or the text. */
    public Object value() {
        return text.matches("[0-9]{1,18}") ? (Object) Long.valueOf(text) : text;
    }
}
