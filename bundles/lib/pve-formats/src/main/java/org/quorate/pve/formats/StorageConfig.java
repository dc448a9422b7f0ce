package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code storage.cfg}. A section is listed even if it has an unknown type, unknown keys or missing keys. */
public final class StorageConfig {
    /** The path in the cluster file system. */
    public static final String FILE = "storage.cfg";

    /** The pattern of a storage ID. */
    public static final String ID = "[A-Za-z][A-Za-z0-9_.-]*[A-Za-z0-9]";

    /** Describes {@link #ID}. */
    public static final String ID_RULE =
            "two or more letters, digits, '-', '_' or '.', from a letter to a letter or digit";

    /** The storage that exists even if the file does not define it. */
    public static final String LOCAL = "local";

    private static final Section IMPLICIT_LOCAL = new Section(
            0,
            "dir",
            LOCAL,
            new TreeMap<>(Map.of("path", "/var/lib/vz", "content", "backup,images,iso,rootdir,snippets,vztmpl")),
            Map.of());

    private final SectionFile file;

    /** Interprets a parsed file. */
    public StorageConfig(SectionFile file) {
        this.file = file;
    }

    /** Parses the file, which is empty if it does not exist. */
    public static StorageConfig parse(byte[] content) {
        return new StorageConfig(SectionFile.parse(FILE, SectionSyntax.STANDARD, content));
    }

    /** Returns the storages in file order, followed by {@link #LOCAL} if the file does not define it. */
    public List<StorageDefinition> storages() {
        var sections = new ArrayList<>(file.sections());
        if (sections.stream().noneMatch(section -> section.name().equals(LOCAL))) {
            sections.add(IMPLICIT_LOCAL);
        }
        return sections.stream().map(StorageDefinition::new).toList();
    }

    /** Returns the storage with an ID. */
    public Optional<StorageDefinition> find(String id) {
        return storages().stream().filter(storage -> storage.id().equals(id)).findFirst();
    }

    /** Returns the file with keys of a storage changed, as {@link SectionFile#with} does. Writes out an implicit {@link #LOCAL}. */
    public SectionFile with(StorageDefinition storage, Map<String, String> changes) throws FormatException {
        var id = storage.section().id();
        var defined = file.find(id).isPresent()
                ? file
                : file.with(id, storage.section().properties());
        return defined.with(id, changes);
    }

    /** Returns the {@link Digest} of the file. */
    public String digest() {
        return file.digest();
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        return problems(StorageType.SCHEMA);
    }

    /** Returns the invalid lines, in order, for types that can include those of plugins. */
    public List<FormatProblem> problems(SectionSchema types) {
        var problems = new ArrayList<>(types.problems(file));
        for (var section : file.sections()) {
            for (var key : section.properties().keySet()) {
                // The other options of a plugin can be free text.
                boolean known = StorageType.SCHEMA.keys(section.type()).isPresent()
                        || key.matches("nodes|content|shared|disable|path");
                if (known && new StorageDefinition(section).hasTrailingComment(key)) {
                    problems.removeIf(problem -> problem.line() == section.lineOf(key));
                    problems.add(new FormatProblem(
                            FILE,
                            section.lineOf(key),
                            "a comment cannot follow the value of " + key + "; move it to a line of its own"));
                }
            }
            if (!section.name().matches(ID)
                    && InvisibleCharacters.find(section.name()).isEmpty()) {
                problems.add(new FormatProblem(FILE, section.line(), "the storage ID must be " + ID_RULE));
            }
        }
        problems.sort(Comparator.comparingInt(FormatProblem::line));
        return List.copyOf(problems);
    }
}
