package org.quorate.rest.response;

/** A numeric field of a configuration file. It is written as a number, or as a string if the file does not contain a valid one. */
public record Numeric(String text) {
    Object value() {
        return text.matches("[0-9]{1,18}") ? (Object) Long.valueOf(text) : text;
    }
}
