package org.quorate.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A line of {@code user.cfg} that keeps its bytes, even if they are not UTF-8.
 *
 * @param raw the bytes without the line ending, one character for each
 * @param ending the line ending; empty for a new line, and for a last line without one
 * @param fields the fields as text, without surrounding white space and still percent-encoded
 */
record UserConfigLine(String raw, String ending, List<String> fields) {
    static UserConfigLine of(String raw, String ending) {
        var fields = new String(raw.getBytes(ISO_8859_1), UTF_8).split(":", -1);
        return new UserConfigLine(
                raw, ending, Arrays.stream(fields).map(String::strip).toList());
    }

    /** Creates a line from text whose fields are already encoded. */
    static UserConfigLine ofText(String text) {
        return of(new String(text.getBytes(UTF_8), ISO_8859_1), "");
    }

    /** Returns a field; empty if the line is shorter. */
    String field(int index) {
        return index < fields.size() ? fields.get(index) : "";
    }

    /** Returns a field after percent-decoding. */
    String value(int index) {
        var field = field(index);
        try {
            return field.contains("%") ? URLDecoder.decode(field.replace("+", "%2B"), UTF_8) : field;
        } catch (IllegalArgumentException e) {
            return field; // edited manually, with an unescaped percent sign
        }
    }

    /** Returns a copy with new values after the type and the ID. Unchanged and additional fields keep their bytes. */
    UserConfigLine withValues(List<String> values) {
        var next = new ArrayList<>(Arrays.asList(raw.split(":", -1)));
        while (next.size() < values.size() + 3) {
            next.add("");
        }
        for (int i = 0; i < values.size(); i++) {
            if (!values.get(i).equals(value(i + 2))) {
                next.set(i + 2, encoded(values.get(i)));
            }
        }
        return of(String.join(":", next), ending);
    }

    /** Percent-encodes field separators, control characters and non-ASCII bytes. */
    private static String encoded(String value) {
        var text = new StringBuilder();
        for (byte next : value.getBytes(UTF_8)) {
            boolean plain = next >= ' ' && next < 0x7f && next != ':' && next != '%';
            text.append(plain ? String.valueOf((char) next) : "%%%02X".formatted(next));
        }
        return text.toString();
    }
}
