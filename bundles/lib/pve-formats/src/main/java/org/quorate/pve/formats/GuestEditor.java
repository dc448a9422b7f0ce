package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Changes the current and the pending settings of a guest's file. All other lines stay byte for byte, including snapshots, unknown keys
 * and invalid lines. An editor is mutable and not thread safe.
 */
public final class GuestEditor {
    /** The pseudo key of the comment lines. */
    public static final String DESCRIPTION = "description";

    /** The lines of a section, without its header. */
    private record Range(int start, int end) {}

    private final String file;
    private final GuestType type;
    private final Lines lines;

    /**
     * Starts with the content of a file.
     *
     * @param file its path, for problem reports
     */
    public GuestEditor(String file, GuestType type, byte[] content) {
        this.file = file;
        this.type = type;
        lines = new Lines(content);
    }

    /**
     * Checks a setting, and returns its value as the file states it: stripped, and a boolean as 0 or 1.
     *
     * @throws FormatException if the key is unknown, or the value is invalid or not a single line of visible characters
     */
    public static String normalize(GuestType type, String key, String value) throws FormatException {
        if (key.equals(DESCRIPTION)) {
            return value;
        }
        if (!GuestKeys.names(type).contains(key)) {
            throw new FormatException("unknown key '" + key + "'" + Spelling.hint(key, GuestKeys.names(type)));
        }
        Lines.requireOneLine(key, value);
        if (value.isBlank()) {
            throw new FormatException(key + " needs a value; use delete to remove it");
        }
        if (InvisibleCharacters.find(value).isPresent() || value.contains("\u2028") || value.contains("\u2029")) {
            throw new FormatException(key + " must consist of visible characters" + InvisibleCharacters.hint(value));
        }
        return GuestKeys.convert(type, key, value.strip()) instanceof Boolean flag ? (flag ? "1" : "0") : value.strip();
    }

    /** Returns whether a type of guest has a key. */
    public static boolean isKey(GuestType type, String key) {
        return key.equals(DESCRIPTION) || GuestKeys.names(type).contains(key);
    }

    /** Parses the edited content. */
    public GuestConfig config() {
        return GuestConfig.parse(file, type, bytes());
    }

    /** Returns the edited content. */
    public byte[] bytes() {
        return lines.bytes();
    }

    /**
     * Sets a current value.
     *
     * @throws FormatException as for {@link #normalize}
     */
    public void set(String key, String value) throws FormatException {
        if (key.equals(DESCRIPTION)) {
            remove(DESCRIPTION);
            int at = 0;
            for (var line : value.lines().toList()) {
                lines.insert(at++, "#" + TextEncoding.encode(line));
            }
        } else {
            put(current(), key, normalize(type, key, value));
        }
    }

    /** Removes the current lines of a key, which may be unknown, and returns whether there were any. */
    public boolean remove(String key) {
        return removeIf(
                current(), line -> keyOf(line).equals(key) || (key.equals(DESCRIPTION) && line.startsWith("#")));
    }

    /** Removes the pending changes, the snapshots and all other sections after the current settings. */
    public void removeSections() {
        lines.remove(contentEnd(current()), lines.size());
    }

    /** Sets the value that the next start applies, in place of any other pending change of the key. */
    public void setPending(String key, String value) throws FormatException {
        var text = normalize(type, key, value);
        Lines.requireOneLine(key, text);
        revert(key);
        put(openPending(), key, text);
    }

    /**
     * Lets the next start remove a key.
     *
     * @param force whether the start also destroys the disk
     * @throws FormatException if the key is unknown
     */
    public void deletePending(String key, boolean force) throws FormatException {
        if (!GuestKeys.names(type).contains(key)) {
            throw new FormatException("unknown key '" + key + "'" + Spelling.hint(key, GuestKeys.names(type)));
        }
        revert(key);
        var deletions = new TreeMap<>(config().pendingDeletions());
        deletions.put(key, force);
        put(openPending(), GuestParser.DELETE, list(deletions));
    }

    /** Discards the pending change of a key. The section is removed with its last change. */
    public void revert(String key) {
        if (pending().isEmpty()) {
            return;
        }
        var deletions = new TreeMap<>(config().pendingDeletions());
        removeIf(pending().orElseThrow(), line -> keyOf(line).equals(key));
        if (deletions.remove(key) != null) {
            removeIf(pending().orElseThrow(), line -> keyOf(line).equals(GuestParser.DELETE));
            if (!deletions.isEmpty()) {
                put(pending().orElseThrow(), GuestParser.DELETE, list(deletions));
            }
        }
        var section = pending().orElseThrow();
        if (contentEnd(section) == section.start) {
            int header = section.start - 1;
            lines.remove(header > 0 && lines.get(header - 1).isBlank() ? header - 1 : header, section.start);
        }
    }

    private static String list(Map<String, Boolean> deletions) {
        var list = new StringJoiner(",");
        deletions.forEach((key, force) -> list.add(force ? "!" + key : key));
        return list.toString();
    }

    /** Replaces the last line of a key and drops its duplicates, or inserts a line in alphabetical order. */
    private void put(Range section, String key, String value) {
        var existing = matches(section, line -> keyOf(line).equals(key));
        if (existing.isEmpty()) {
            var later = matches(section, line -> keyOf(line).compareTo(key) > 0 || line.startsWith("lxc."));
            lines.insert(later.isEmpty() ? contentEnd(section) : later.getFirst(), key + ": " + value);
        } else {
            lines.set(existing.removeLast(), key + ": " + value);
            existing.reversed().forEach(index -> lines.remove(index, index + 1));
        }
    }

    private boolean removeIf(Range section, Predicate<String> test) {
        var found = matches(section, test);
        found.reversed().forEach(index -> lines.remove(index, index + 1));
        return !found.isEmpty();
    }

    private List<Integer> matches(Range section, Predicate<String> test) {
        var found = new ArrayList<Integer>();
        for (int index = section.start; index < section.end; index++) {
            if (test.test(lines.get(index).strip())) {
                found.add(index);
            }
        }
        return found;
    }

    /** Returns the key of a stripped line; empty if the line is not a setting. */
    private static String keyOf(String line) {
        var raw = GuestParser.RAW_LXC.matcher(line);
        var setting = GuestParser.SETTING.matcher(line);
        return raw.matches() ? raw.group(1) : setting.matches() ? setting.group(1) : "";
    }

    private int contentEnd(Range section) {
        var content = matches(section, line -> !line.isEmpty());
        return content.isEmpty() ? section.start : content.getLast() + 1;
    }

    private Range current() {
        return sectionAt(0);
    }

    private Range sectionAt(int start) {
        var headers = matches(new Range(start, lines.size()), line -> line.startsWith("["));
        return new Range(start, headers.isEmpty() ? lines.size() : headers.getFirst());
    }

    /** Finds the pending section that applies: the last one. */
    private Optional<Range> pending() {
        var headers = matches(
                new Range(0, lines.size()),
                line -> line.equalsIgnoreCase("[pve:pending]")
                        || (type == GuestType.QEMU && line.equalsIgnoreCase("[PENDING]")));
        return headers.isEmpty() ? Optional.empty() : Optional.of(sectionAt(headers.getLast() + 1));
    }

    private Range openPending() {
        if (pending().isEmpty()) {
            int at = contentEnd(current());
            lines.insert(at, "");
            lines.insert(at + 1, type == GuestType.QEMU ? "[PENDING]" : "[pve:pending]");
        }
        return pending().orElseThrow();
    }
}
