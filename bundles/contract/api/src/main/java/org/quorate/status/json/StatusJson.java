package org.quorate.status.json;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.status.LogRecord;

/** Writes JSON as pmxcfs does. The output is ASCII, so that no reader can take it for another encoding. */
public final class StatusJson {
    private static final int DELETE = 127;

    private StatusJson() {}

    /** Returns the text of {@code .clusterlog} for these entries. */
    public static String log(List<LogRecord> records) {
        return "{\n\"data\": [\n"
                + records.stream().map(StatusJson::logged).collect(Collectors.joining(",\n"))
                + (records.isEmpty() ? "]\n}\n" : "\n]\n}\n");
    }

    private static String logged(LogRecord record) {
        return "{\"uid\": " + Integer.toUnsignedString(record.uid())
                + ", \"time\": " + Integer.toUnsignedString(record.timeSeconds())
                + ", \"pri\": " + record.priority()
                + ", \"tag\": " + quoted(record.tag())
                + ", \"pid\": " + Integer.toUnsignedString(record.pid())
                + ", \"node\": " + quoted(record.node())
                + ", \"user\": " + quoted(record.user())
                + ", \"msg\": " + quoted(record.message())
                + "}";
    }

    /** Returns a string literal. */
    public static String quoted(String text) {
        var json = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < ' ' || c >= DELETE) {
                json.append("\\u%04x".formatted((int) c));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }
}
