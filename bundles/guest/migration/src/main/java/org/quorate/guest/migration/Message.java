package org.quorate.guest.migration;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Named text values, for the requests between nodes and for the journal. A missing or invalid value is an {@link IOException}. */
final class Message {
    private static final String OPERATION = "operation";

    private final Map<String, String> values = new TreeMap<>();

    private Message() {}

    static Message of(String operation) {
        return new Message().with(OPERATION, operation);
    }

    static Message decode(byte[] bytes) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(bytes));
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed text: " + e.getMessage(), e);
        }
        var message = new Message();
        properties.forEach((key, value) -> message.with(key.toString(), value));
        return message;
    }

    /** Writes the format of {@link Properties}, but without its time stamp, which is slow enough to prolong the downtime. */
    byte[] encode() {
        var out = new ByteArrayOutputStream();
        values.forEach((key, value) -> {
            escape(key, out);
            out.write('=');
            escape(value, out);
            out.write('\n');
        });
        return out.toByteArray();
    }

    private static void escape(String text, ByteArrayOutputStream out) {
        for (char c : text.toCharArray()) {
            if (c < ' ' || c > '~') {
                ("\\u" + HexFormat.of().toHexDigits(c)).chars().forEach(out::write);
                continue;
            }
            if ("\\ =:#!".indexOf(c) >= 0) {
                out.write('\\');
            }
            out.write(c);
        }
    }

    Message with(String key, Object value) {
        values.put(key, value.toString());
        return this;
    }

    Message withMap(String name, Map<String, String> map) {
        map.forEach((key, value) -> with(name + "." + key, value));
        return this;
    }

    Message withList(String name, List<String> list) {
        for (int i = 0; i < list.size(); i++) {
            with("%s.%04d".formatted(name, i), list.get(i));
        }
        return this;
    }

    String operation() {
        return optional(OPERATION);
    }

    /** Returns a value, or the empty string. */
    String optional(String key) {
        return values.getOrDefault(key, "");
    }

    String text(String key) throws IOException {
        var value = values.get(key);
        if (value == null) {
            throw new IOException("the value '" + key + "' is missing");
        }
        return value;
    }

    boolean flag(String key) throws IOException {
        return Boolean.parseBoolean(text(key));
    }

    long number(String key) throws IOException {
        try {
            return Long.parseLong(text(key));
        } catch (NumberFormatException e) {
            throw new IOException("the value '" + key + "' is not a number", e);
        }
    }

    <E extends Enum<E>> E constant(String key, Class<E> type) throws IOException {
        try {
            return Enum.valueOf(type, text(key));
        } catch (IllegalArgumentException e) {
            throw new IOException("the value '" + key + "' is unknown", e);
        }
    }

    Map<String, String> map(String name) {
        var map = new TreeMap<String, String>();
        values.forEach((key, value) -> {
            if (key.startsWith(name + ".")) {
                map.put(key.substring(name.length() + 1), value);
            }
        });
        return map;
    }

    List<String> list(String name) {
        return List.copyOf(map(name).values());
    }
}
