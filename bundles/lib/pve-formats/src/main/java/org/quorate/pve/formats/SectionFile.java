package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A file of sections, such as {@code storage.cfg}.
 *
 * <pre>
 * TYPE: NAME
 *     KEY VALUE
 *     FLAG
 * </pre>
 *
 * <p>A line that begins with {@code #} is skipped and does not end its section. An invalid line is ignored and reported, and so is a repeated
 * key. A repeated section is reported and replaces the earlier one. Unlike in Proxmox VE, a header needs no empty line before it.
 */
public final class SectionFile {
    private final String file;
    private final SectionSyntax syntax;
    private final Set<String> repeatable;
    private final Map<Integer, SortedMap<Integer, String>> occurrences;
    private final byte[] content;
    private final List<Section> definitions;
    private final List<FormatProblem> problems;
    private final Map<String, Section> sections = new LinkedHashMap<>();

    private SectionFile(String file, SectionSyntax syntax, Set<String> repeatable, byte[] content) {
        this.repeatable = repeatable;
        this.file = file;
        this.syntax = syntax;
        this.content = content;
        var parser = new SectionParser(file, syntax, repeatable, new Lines(content));
        occurrences = parser.occurrences();
        definitions = parser.definitions();
        problems = parser.problems();
        definitions.forEach(section -> sections.put(syntax.identity(section.type(), section.name()), section));
    }

    /**
     * Parses a file.
     *
     * @param file its path, for problem reports
     * @param content empty if the file does not exist
     */
    public static SectionFile parse(String file, SectionSyntax syntax, byte[] content) {
        return new SectionFile(file, syntax, Set.of(), content.clone());
    }

    /** Parses a file that is already decoded. To edit a file, pass its bytes instead. */
    public static SectionFile parse(String file, SectionSyntax syntax, String text) {
        return new SectionFile(file, syntax, Set.of(), text.getBytes(UTF_8));
    }

    /** Parses a file in which some keys have one line for each of their {@linkplain #values values}, such as {@code notifications.cfg}. */
    public static SectionFile parse(String file, SectionSyntax syntax, Set<String> repeatable, byte[] content) {
        return new SectionFile(file, syntax, Set.copyOf(repeatable), content.clone());
    }

    /** Returns all values of a key by line number. The section, which must be of this file, has only the first value. */
    public SortedMap<Integer, String> values(Section section, String key) {
        var values = new TreeMap<>(occurrences.getOrDefault(section.lineOf(key), Collections.emptySortedMap()));
        Optional.ofNullable(section.properties().get(key)).ifPresent(first -> values.put(section.lineOf(key), first));
        return values;
    }

    /**
     * Returns a copy in which a key has one line for each value that is not empty.
     *
     * @throws FormatException as {@link #with} does, or if there are several values and the key is not repeatable
     */
    public SectionFile withValues(String id, String key, List<String> values) throws FormatException {
        var wanted = values.stream().filter(value -> !value.isEmpty()).toList();
        if (wanted.size() > 1 && !repeatable.contains(key)) {
            throw new FormatException(key + " takes only one value");
        }
        var edited = with(id, Map.of(key, wanted.isEmpty() ? "" : wanted.getFirst()));
        var section = edited.find(id).orElseThrow();
        int first = section.lineOf(key);
        var lines = new Lines(edited.content);
        edited.values(section, key)
                .tailMap(first + 1)
                .reversed()
                .keySet()
                .forEach(line -> lines.remove(line - 1, line));
        for (int index = 1; index < wanted.size(); index++) {
            Lines.requireOneLine(key, wanted.get(index));
            lines.insert(first + index - 1, "\t" + key + " " + wanted.get(index));
        }
        return new SectionFile(file, syntax, repeatable, lines.bytes());
    }

    /** Returns the path that problem reports name. */
    public String path() {
        return file;
    }

    /** Returns the sections in file order. */
    public List<Section> sections() {
        return List.copyOf(sections.values());
    }

    /** Returns every section in file order, including those that a later one replaces. */
    List<Section> definitions() {
        return definitions;
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        return problems;
    }

    /** Returns the content of the file. */
    public byte[] bytes() {
        return content.clone();
    }

    /** Returns the {@link Digest} of the file. */
    public String digest() {
        return Digest.of(content);
    }

    /**
     * Returns a copy with keys of a section set. A new section is appended to the file, and new keys to their section, in the order of the map.
     *
     * @param id {@code TYPE:NAME}
     * @param values an empty value removes its key
     * @throws FormatException if the id, a key or a value is invalid, or if the name belongs to a section of another type
     */
    public SectionFile with(String id, Map<String, String> values) throws FormatException {
        var edited = withSection(id);
        for (var value : values.entrySet()) {
            if (!syntax.isKey(value.getKey())) {
                throw new FormatException("'" + value.getKey() + "' is not a valid key");
            }
            Lines.requireOneLine(value.getKey(), value.getValue());
        }
        var section = edited.find(id).orElseThrow();
        var lines = new Lines(edited.content);
        int end = end(lines, section);
        for (var value : values.entrySet()) {
            if (!value.getValue().isEmpty() && !section.properties().containsKey(value.getKey())) {
                lines.insert(end++, "\t" + value.getKey() + " " + value.getValue());
            }
        }
        for (int index = end - 1; index >= section.line(); index--) {
            var line = lines.get(index);
            var key = line.strip().split("\\s", 2)[0];
            var value = SectionParser.isIndented(line) ? values.get(key) : null;
            if (value != null && value.isEmpty()) {
                lines.remove(index, index + 1); // including duplicates, which would take effect otherwise
            } else if (value != null
                    && section.lineOf(key) == index + 1
                    && !value.equals(section.properties().get(key))) {
                lines.set(index, "\t" + key + " " + value);
            }
        }
        return new SectionFile(file, syntax, repeatable, lines.bytes());
    }

    private SectionFile withSection(String id) throws FormatException {
        int colon = id.indexOf(':');
        var type = id.substring(0, Math.max(colon, 0));
        var name = id.substring(colon + 1);
        if (!syntax.isHeader(type, name)) {
            throw new FormatException("'" + id + "' must be TYPE:NAME");
        }
        var existing = sections.get(syntax.identity(type, name));
        if (existing != null) {
            if (!existing.type().equals(type)) {
                throw new FormatException(name + " already exists with type " + existing.type());
            }
            return this;
        }
        var lines = new Lines(content);
        if (lines.size() > 0 && !lines.get(lines.size() - 1).isBlank()) {
            lines.insert(lines.size(), "");
        }
        lines.insert(lines.size(), type + ": " + name);
        return new SectionFile(file, syntax, repeatable, lines.bytes());
    }

    /** Returns the section {@code TYPE:NAME}, if it exists. */
    public Optional<Section> find(String id) {
        int colon = id.indexOf(':');
        return Optional.ofNullable(
                        sections.get(syntax.identity(id.substring(0, Math.max(colon, 0)), id.substring(colon + 1))))
                .filter(section -> section.id().equals(id));
    }

    /** Returns a copy without the section {@code TYPE:NAME}, the definitions that it replaces, and the empty line after each. */
    public SectionFile without(String id) {
        var found = find(id).orElse(null);
        if (found == null) {
            return this;
        }
        var lines = new Lines(content);
        for (var section : definitions.reversed()) {
            if (found.equals(sections.get(syntax.identity(section.type(), section.name())))) {
                int end = end(lines, section);
                lines.remove(
                        section.line() - 1, end < lines.size() && lines.get(end).isBlank() ? end + 1 : end);
            }
        }
        return new SectionFile(file, syntax, repeatable, lines.bytes());
    }

    /** Returns the index after the last indented line of a section. Unindented comments after that line belong to what follows. */
    private static int end(Lines lines, Section section) {
        int end = section.keyLines().isEmpty()
                ? section.line()
                : Collections.max(section.keyLines().values());
        for (int index = end; index < lines.size(); index++) {
            var line = lines.get(index);
            if (!SectionParser.isIndented(line) && !line.startsWith("#")) {
                break;
            }
            if (SectionParser.isIndented(line) && (index == end || !line.strip().startsWith("#"))) {
                end = index + 1;
            }
        }
        return end;
    }
}
