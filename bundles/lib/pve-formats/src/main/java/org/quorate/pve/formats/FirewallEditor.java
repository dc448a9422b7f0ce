package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Changes the options and the {@code [RULES]} of a firewall file. All other lines keep their bytes. The caller validates the values; a position
 * is an index into {@link FirewallDocument#rules}. Not thread safe.
 */
public final class FirewallEditor {
    /** Each line with its line break, and one character for each byte. */
    private final List<String> lines;

    private final String lineBreak;

    /** Starts with the content of a file. */
    public FirewallEditor(byte[] content) {
        var text = new String(content, ISO_8859_1);
        lines = new ArrayList<>(text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)|(?<=\r)(?!\n)")));
        lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    }

    /** Returns the current content. */
    public byte[] bytes() {
        var text = new StringBuilder();
        for (var line : lines) {
            if (!text.isEmpty() && "\r\n".indexOf(text.charAt(text.length() - 1)) < 0) {
                text.append(lineBreak); // the former last line had none
            }
            text.append(line);
        }
        return text.toString().getBytes(ISO_8859_1);
    }

    /** Parses the current content. */
    public FirewallDocument document() {
        return FirewallDocument.parse(new String(bytes(), UTF_8));
    }

    /** Inserts a rule before the one at a position, or after the last one. */
    public void insert(int position, FirewallRule rule) {
        int index = indexBefore(position);
        lines.add(index, encoded(rule.text()));
    }

    /** Replaces a rule. */
    public void replace(int position, FirewallRule rule) {
        lines.set(index(position), encoded(rule.text()));
    }

    /** Removes a rule. */
    public void remove(int position) {
        lines.remove(index(position));
    }

    /** Moves a rule before the one that is now at {@code target}, or after the last one. */
    public void move(int position, int target) {
        int from = index(position);
        int to = indexBefore(target);
        var line = lines.remove(from);
        lines.add(to > from ? to - 1 : to, line);
    }

    /** Sets an option, and keeps the comment of its line. An empty value removes the option. */
    public void option(String name, String value) {
        var present = option(name);
        if (value.isEmpty()) {
            for (; present.isPresent(); present = option(name)) {
                lines.remove(present.get().line() - 1);
            }
        } else if (present.isPresent()) {
            var comment = present.get().comment();
            lines.set(
                    present.get().line() - 1,
                    encoded(name + ": " + value + (comment.isEmpty() ? "" : " # " + comment)));
        } else {
            int index = document().options().stream()
                    .mapToInt(FirewallDocument.Entry::line)
                    .max()
                    .orElseGet(() -> header("OPTIONS"));
            lines.add(index, encoded(name + ": " + value));
        }
    }

    private Optional<FirewallDocument.Entry> option(String name) {
        return document().options().stream()
                .filter(option -> option.name().equals(name))
                .findFirst();
    }

    private int index(int position) {
        return document().rules().get(position).line() - 1;
    }

    private int indexBefore(int position) {
        var rules = document().rules();
        if (rules.isEmpty()) {
            return header("RULES");
        }
        return position < rules.size()
                ? rules.get(position).line() - 1
                : rules.getLast().line();
    }

    /** Returns the line number of a section's header, which is appended if it is missing. */
    private int header(String section) {
        var header = Pattern.compile("[^#\\w]*\\[\\s*" + section + "\\s*]", Pattern.CASE_INSENSITIVE);
        for (int index = 0; index < lines.size(); index++) {
            if (header.matcher(lines.get(index)).lookingAt()) {
                return index + 1;
            }
        }
        if (!lines.isEmpty() && !lines.getLast().isBlank()) {
            lines.add(lineBreak);
        }
        lines.add(encoded("[" + section + "]"));
        return lines.size();
    }

    private String encoded(String line) {
        return new String(line.getBytes(UTF_8), ISO_8859_1) + lineBreak;
    }
}
