package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A file of sections that is changed and keeps all else that people wrote into it. */
public final class SectionText {
    private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]*:[A-Za-z0-9][A-Za-z0-9_.-]*");
    private static final Pattern KEY = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

    private final List<String> lines;

    /** As it stands. */
    public SectionText(String text) {
        lines = new ArrayList<>(text.lines().toList());
    }

    /** Index of the first line of a section; where a new one begins if there is none. */
    private int begin(String id) {
        for (int line = 0; line < lines.size(); line++) {
            if (lines.get(line).replaceFirst(":\\s*", ":").strip().equals(id)) {
                return line;
            }
        }
        return lines.size();
    }

    /** Index after the last line that belongs to the section. */
    private int end(int begin) {
        int end = begin + 1;
        while (end < lines.size()
                && !lines.get(end).isBlank()
                && Character.isWhitespace(lines.get(end).charAt(0))) {
            end++;
        }
        return end;
    }

    /**
     * Gives keys of a section their values, and makes it if it is not there.
     *
     * @param id as {@code ocf:web}
     * @param values an empty one takes the key out
     * @throws HaConfigException if one of them would be read as something else
     */
    public void put(String id, Map<String, String> values) throws HaConfigException {
        check(id, values);
        int begin = begin(id);
        if (begin == lines.size()) {
            if (begin > 0 && !lines.getLast().isBlank()) {
                lines.add("");
                begin++;
            }
            lines.add(id.replaceFirst(":", ": "));
        }
        int first = begin + 1;
        values.forEach((key, value) -> {
            int line = first;
            while (line < end(first - 1)
                    && !lines.get(line).strip().split("\\s", 2)[0].equals(key)) {
                line++;
            }
            if (line < end(first - 1)) {
                lines.remove(line);
            }
            if (!value.isEmpty()) {
                lines.add(line, "\t" + key + " " + value);
            }
        });
    }

    private static void check(String id, Map<String, String> values) throws HaConfigException {
        if (!ID.matcher(id).matches()) {
            throw new HaConfigException("'" + id + "' must be TYPE:NAME");
        }
        for (var value : values.entrySet()) {
            if (!KEY.matcher(value.getKey()).matches()) {
                throw new HaConfigException("'" + value.getKey() + "' is no name of a key");
            }
            if (value.getValue().lines().count() > 1) {
                throw new HaConfigException(value.getKey() + " must be one line");
            }
        }
    }

    /** Takes a section out, and a blank line behind it. */
    public void remove(String id) {
        int begin = begin(id);
        if (begin < lines.size()) {
            int end = end(begin);
            lines.subList(begin, end < lines.size() && lines.get(end).isBlank() ? end + 1 : end)
                    .clear();
        }
    }

    /** The file, with a newline at its end. */
    @Override
    public String toString() {
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}
