package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;

/** A mutable list of the lines of a file, which keeps the bytes and the terminator of each line. Indexes start at 0. */
final class Lines {
    private static final String BOM = raw("\uFEFF");

    /** Holds one byte in each character of {@code raw}, so that invalid UTF-8 survives. */
    private record Line(String raw, String terminator) {}

    private final List<Line> lines = new ArrayList<>();
    private final String prefix;
    private final String newline;

    Lines(byte[] content) {
        var all = new String(content, ISO_8859_1);
        prefix = all.startsWith(BOM) ? BOM : "";
        int start = prefix.length();
        while (start < all.length()) {
            int end = start;
            while (end < all.length() && all.charAt(end) != '\n' && all.charAt(end) != '\r') {
                end++;
            }
            int next = all.startsWith("\r\n", end) ? end + 2 : Math.min(end + 1, all.length());
            lines.add(new Line(all.substring(start, end), all.substring(end, next)));
            start = next;
        }
        newline = !lines.isEmpty() && lines.getFirst().terminator().equals("\r\n") ? "\r\n" : "\n";
    }

    private static String raw(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** Rejects a value that would be read back as more than one line. */
    static void requireOneLine(String key, String value) throws FormatException {
        if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) {
            throw new FormatException(key + " must be one line");
        }
    }

    int size() {
        return lines.size();
    }

    /** Returns the text of a line without its terminator. */
    String get(int index) {
        return new String(lines.get(index).raw().getBytes(ISO_8859_1), UTF_8);
    }

    void set(int index, String text) {
        lines.set(index, new Line(raw(text), lines.get(index).terminator()));
    }

    /** Inserts a line with the file's line ending. */
    void insert(int index, String text) {
        if (index > 0 && lines.get(index - 1).terminator().isEmpty()) {
            lines.set(index - 1, new Line(lines.get(index - 1).raw(), newline));
        }
        lines.add(index, new Line(raw(text), newline));
    }

    /** Removes the lines from {@code from}, inclusive, to {@code to}, exclusive. */
    void remove(int from, int to) {
        lines.subList(from, to).clear();
    }

    byte[] bytes() {
        var all = new StringBuilder(prefix);
        lines.forEach(line -> all.append(line.raw()).append(line.terminator()));
        return all.toString().getBytes(ISO_8859_1);
    }
}
