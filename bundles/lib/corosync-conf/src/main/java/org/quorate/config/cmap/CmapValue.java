package org.quorate.config.cmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The value of a key.
 *
 * @param type as {@code corosync-cmapctl} names it, such as {@code u32} or {@code str}
 * @param exact the bytes of the value, one per character, if the text does not determine them; otherwise empty
 */
public record CmapValue(String type, String text, String exact) {
    /** Creates a value that its text determines. */
    public CmapValue(String type, String text) {
        this(type, text, "");
    }

    /** Creates a flag. */
    public static CmapValue u8(boolean value) {
        return new CmapValue("u8", value ? "1" : "0");
    }

    /** Creates an unsigned number of 32 bits. */
    public static CmapValue u32(long value) {
        return new CmapValue("u32", Long.toString(value));
    }

    /** Creates an unsigned number of 64 bits. */
    public static CmapValue u64(long value) {
        return new CmapValue("u64", Long.toUnsignedString(value));
    }

    /** Creates a string. */
    public static CmapValue str(String value) {
        return new CmapValue("str", value);
    }

    /** Creates a binary value, whose text shows unprintable bytes as {@code \x0A}. */
    public static CmapValue bin(byte[] bytes) {
        var text = new StringBuilder();
        for (byte b : bytes) {
            text.append(b >= ' ' && b < 0x7F ? Character.toString(b) : String.format("\\x%02X", b));
        }
        return new CmapValue("bin", text.toString(), new String(bytes, ISO_8859_1));
    }

    /** Returns a {@code Long} for an integer that fits, and otherwise the text. */
    public Object value() {
        return type.equals("str") || !text.matches("-?[0-9]{1,18}") ? text : Long.valueOf(text);
    }
}
