package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The section types of a {@link SectionFile} and their keys.
 *
 * @param types the keys by section type
 */
public record SectionSchema(Map<String, KeySchema> types) {
    /** Copies the map. */
    public SectionSchema {
        types = Map.copyOf(types);
    }

    /** Returns the keys of a section type, if the type is known. */
    public Optional<KeySchema> keys(String type) {
        return Optional.ofNullable(types.get(type));
    }

    /** Returns the syntax errors of a file and the problems of all its sections, ordered by line. */
    public List<FormatProblem> problems(SectionFile file) {
        var problems = new ArrayList<>(file.problems());
        file.sections().forEach(section -> problems.addAll(problems(file.path(), section)));
        problems.sort(Comparator.comparingInt(FormatProblem::line));
        return List.copyOf(problems);
    }

    /** Returns an unknown type, or the missing keys and each {@linkplain KeySchema#problem problem of a key}. */
    public List<FormatProblem> problems(String path, Section section) {
        var keys = types.get(section.type());
        if (keys == null) {
            var hint = Spelling.hint(section.type(), types.keySet());
            var remedy =
                    hint.isEmpty() ? "; valid types are " + String.join(", ", new TreeSet<>(types.keySet())) : hint;
            return List.of(new FormatProblem(path, section.line(), "unknown type '" + section.type() + "'" + remedy));
        }
        var problems = new ArrayList<FormatProblem>();
        InvisibleCharacters.find(section.name())
                .map(name -> "the name contains the invisible character " + name + "; remove it")
                .ifPresent(message -> problems.add(new FormatProblem(path, section.line(), message)));
        for (var key : keys.requiredKeys()) {
            if (!section.properties().containsKey(key)) {
                problems.add(new FormatProblem(path, section.line(), section.id() + " needs the key " + key));
            }
        }
        section.properties()
                .forEach((key, value) -> keys.problem(key, value)
                        .ifPresent(message -> problems.add(new FormatProblem(path, section.lineOf(key), message))));
        return List.copyOf(problems);
    }

    /** Returns the {@linkplain KeySchema#typed typed values} of a section. The values of an unknown type stay strings. */
    public Map<String, Object> typed(Section section) {
        return keys(section.type()).orElse(KeySchema.EMPTY).typed(section.properties());
    }
}
