package org.quorate.access.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;
import org.quorate.tree.TreeException;

/** Edits a file with one line per user or token, and keeps the bytes of all other lines. The caller holds the lock. */
record KeyedLines(TreeFiles files, String path) {
    /** Replaces the lines that begin with a prefix by one line at the end. */
    void replace(String prefix, String line) throws TreeException, InterruptedException {
        var before = read();
        var ending = before.contains("\r\n") ? "\r\n" : "\n";
        var others = without(before, prefix);
        boolean isOpen = !others.isEmpty() && !others.equals(raw("\uFEFF")) && !others.endsWith("\n");
        write(others + (isOpen ? ending : "") + raw(line) + ending);
    }

    /** Removes the lines that begin with a prefix. */
    void remove(String prefix) throws TreeException, InterruptedException {
        var before = read();
        var after = without(before, prefix);
        if (!after.equals(before)) {
            write(after);
        }
    }

    private static String without(String content, String prefix) {
        var lineStart = "(?<=\\A|\\A" + raw("\uFEFF") + "|[\\r\\n])";
        return content.replaceAll(lineStart + Pattern.quote(raw(prefix)) + "[^\\r\\n]*\\r?\\n?", "");
    }

    /** Returns one character for each byte of the text. */
    private static String raw(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private String read() {
        return new String(files.content(path).orElse(new byte[0]), ISO_8859_1);
    }

    private void write(String content) throws TreeException, InterruptedException {
        files.put(path, content.getBytes(ISO_8859_1));
    }
}
