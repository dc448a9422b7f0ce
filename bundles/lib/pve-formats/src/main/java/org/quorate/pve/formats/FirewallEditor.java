package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Changes lines of a firewall file. All other lines keep their bytes. The caller validates the values. A position is an index into
 * {@link #rules}, and line numbers start at 1. Not thread safe.
 */
public final class FirewallEditor {
    /** Each line with its line break, and one character for each byte. */
    private final List<String> lines;

    private final String lineBreak;
    private final String group;

    /** Starts with the content of a file. Positions refer to {@code [RULES]}. */
    public FirewallEditor(byte[] content) {
        this(content, "");
    }

    /** Starts with the content of a file. Positions refer to the rules of a security group, unless its name is empty. */
    public FirewallEditor(byte[] content, String group) {
        this.group = group;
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

    /** Returns the rules to which positions refer. */
    public List<FirewallRule> rules() {
        return group.isEmpty()
                ? document().rules()
                : document().groups().stream()
                        .filter(section -> section.name().equalsIgnoreCase(group))
                        .flatMap(section -> section.items().stream())
                        .toList();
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
            setLine(present.get().line(), name + ": " + value, present.get().comment());
        } else {
            int index = document().options().stream()
                    .mapToInt(FirewallDocument.Entry::line)
                    .max()
                    .orElseGet(() -> header("OPTIONS", ""));
            lines.add(index, encoded(name + ": " + value));
        }
    }

    /** Replaces a line. The comment may be empty. */
    public void setLine(int line, String text, String comment) {
        lines.set(line - 1, encoded(comment.isEmpty() ? text : text + " # " + comment));
    }

    /** Removes a line. */
    public void removeLine(int line) {
        lines.remove(line - 1);
    }

    /** Adds an empty line after the entries of a section, which is created if it is missing, and returns the line's number. */
    public int addLine(String kind, String name) {
        int last = lastEntry(header(kind, name));
        lines.add(last, lineBreak);
        return last + 1;
    }

    /** Returns whether a section has any entry, even an invalid one. */
    public boolean hasEntries(String kind, String name) {
        return document().headers(kind, name).stream().anyMatch(header -> lastEntry(header.line()) > header.line());
    }

    /** Removes a section with its entries. The comments below them stay, because they may describe the next section. */
    public void removeSection(String kind, String name) {
        for (var header : document().headers(kind, name).reversed()) {
            int first = header.line() - 1;
            boolean separated = first > 0 && lines.get(first - 1).isBlank();
            lines.subList(separated ? first - 1 : first, lastEntry(header.line()))
                    .clear();
        }
    }

    /** Returns the number of the last line of a section that is neither empty nor a comment. */
    private int lastEntry(int header) {
        int line = document().headerAfter(header).orElse(lines.size() + 1) - 1;
        while (lines.get(line - 1).split("#", 2)[0].isBlank()) {
            line--;
        }
        return line;
    }

    private Optional<FirewallDocument.Entry> option(String name) {
        return document().options().stream()
                .filter(option -> option.name().equals(name))
                .findFirst();
    }

    private int index(int position) {
        return rules().get(position).line() - 1;
    }

    private int indexBefore(int position) {
        var rules = rules();
        if (rules.isEmpty()) {
            return header(group.isEmpty() ? "RULES" : "group", group);
        }
        return position < rules.size()
                ? rules.get(position).line() - 1
                : rules.getLast().line();
    }

    /** Returns the line number of a section's header, which is appended if it is missing. Only sets and groups have a name. */
    public int header(String kind, String name) {
        var headers = document().headers(kind, name);
        if (!headers.isEmpty()) {
            return headers.getFirst().line();
        }
        if (!lines.isEmpty() && !lines.getLast().isBlank()) {
            lines.add(lineBreak);
        }
        lines.add(encoded("[" + (kind + " " + name).strip() + "]"));
        return lines.size();
    }

    private String encoded(String line) {
        return new String(line.getBytes(UTF_8), ISO_8859_1) + lineBreak;
    }
}
