package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.ha.HaFile;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.Spelling;
import org.quorate.pve.formats.Values;

/** Reads the values of one section and collects its problems. An error makes the section unusable; a warning does not. */
final class SectionCheck {
    private static final Pattern NODE =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9-]*)(?:\\.[A-Za-z0-9.-]+)?(?::([0-9]{1,4}))?");

    private final HaFile file;
    private final Section section;
    private final String text;
    private final String errorEffect;
    private final List<HaProblem> problems = new ArrayList<>();

    SectionCheck(HaFile file, Section section, String text, String errorEffect) {
        this.file = file;
        this.section = section;
        this.text = text;
        this.errorEffect = errorEffect;
    }

    Section section() {
        return section;
    }

    /** Returns the lines of the section as they are written. */
    String text() {
        return text;
    }

    List<HaProblem> problems() {
        return problems;
    }

    Optional<HaProblem> firstError() {
        return problems.stream().filter(HaProblem::error).findFirst();
    }

    boolean isValid() {
        return firstError().isEmpty();
    }

    HaProblem error(int line, String key, String message) {
        var problem = new HaProblem(file, line, section.id(), key, true, message, errorEffect);
        problems.add(problem);
        return problem;
    }

    void error(String key, String message) {
        error(section.lineOf(key), key, message);
    }

    void warn(String key, String message, String effect) {
        problems.add(warning(key, message, effect));
    }

    /** Creates a warning without recording it. */
    HaProblem warning(String key, String message, String effect) {
        return new HaProblem(file, section.lineOf(key), section.id(), key, false, message, effect);
    }

    /** Describes an invalid value. */
    static String mustBe(String key, String value, String expected) {
        return key + " '" + value + "' must be " + expected + InvisibleCharacters.hint(value);
    }

    /** Reports unknown keys. One that may be a misspelled restriction is an error, because ignoring it would lift the restriction. */
    void allowOnly(Set<String> known) {
        section.properties().forEach((key, value) -> {
            if (known.contains(key)) {
                return;
            }
            var meant = Spelling.nearest(key, known);
            var message = "'" + key + "' is unknown"
                    + meant.map(other -> "; did you mean " + other + "?")
                            .orElse("; valid keys are " + String.join(", ", new TreeSet<>(known)));
            if (meant.map(other -> !other.equals("comment"))
                    .orElse(Values.bool(value).isPresent())) {
                error(key, message);
            } else {
                warn(key, message, "the line is ignored");
            }
        });
    }

    /** Returns a boolean that is false by default. */
    boolean flag(String key) {
        var value = section.properties().getOrDefault(key, "0");
        if (Values.bool(value).isEmpty()) {
            error(key, mustBe(key, value, "0 or 1"));
        }
        return section.isSet(key);
    }

    /** Returns the priorities in the required key {@code nodes}. */
    Map<String, Integer> nodes() {
        var words = section.list("nodes");
        if (words.isEmpty()) {
            error("nodes", "nodes must name one or more");
        }
        var nodes = new TreeMap<String, Integer>();
        for (var word : words) {
            var node = NODE.matcher(word);
            if (!node.matches()) {
                error("nodes", mustBe("nodes:", word, "NODE or NODE:PRIORITY"));
            } else if (nodes.put(node.group(1), node.group(2) == null ? 0 : Integer.parseInt(node.group(2))) != null) {
                warn("nodes", "nodes: " + node.group(1) + " is listed twice", "its last priority applies");
            }
        }
        return nodes;
    }
}
