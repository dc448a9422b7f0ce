package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Parses the lines of one section file. */
final class SectionParser {
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");

    private record Draft(int line, String type, String name, Map<String, String> values, Map<String, Integer> lines) {}

    private final String file;
    private final SectionSyntax syntax;
    private final Set<String> repeatable;
    private final Map<Integer, SortedMap<Integer, String>> occurrences = new HashMap<>();
    private final List<Draft> drafts = new ArrayList<>();
    private final Map<String, Integer> headerLines = new HashMap<>();
    private final List<FormatProblem> problems = new ArrayList<>();
    private boolean inSection;

    SectionParser(String file, SectionSyntax syntax, Set<String> repeatable, Lines lines) {
        this.repeatable = repeatable;
        this.file = file;
        this.syntax = syntax;
        for (int index = 0; index < lines.size(); index++) {
            var line = lines.get(index);
            if (line.isBlank()) {
                inSection &= !syntax.endsAtEmptyLine();
            } else if (line.strip().startsWith("#")) {
                continue;
            } else if (isIndented(line)) {
                property(index + 1, line.strip());
            } else {
                header(index + 1, line);
            }
        }
    }

    static boolean isIndented(String line) {
        return !line.isBlank() && Character.isWhitespace(line.charAt(0));
    }

    /** Returns every section in file order, including those that a later one replaces. */
    List<Section> definitions() {
        return drafts.stream()
                .map(draft -> new Section(draft.line(), draft.type(), draft.name(), draft.values(), draft.lines()))
                .toList();
    }

    List<FormatProblem> problems() {
        return List.copyOf(problems);
    }

    private void header(int number, String line) {
        int colon = line.indexOf(':');
        var type = line.substring(0, Math.max(colon, 0));
        var name = line.substring(colon + 1).strip();
        if (!syntax.isHeader(type, name)) {
            invalidHeader(number, type, name);
            return;
        }
        var identity = syntax.identity(type, name);
        var earlier = headerLines.putIfAbsent(identity, number);
        if (earlier != null) {
            report(number, identity + " is already defined in line " + earlier);
        }
        drafts.add(new Draft(number, type, name, new LinkedHashMap<>(), new HashMap<>()));
        inSection = true;
    }

    /** A header that is only misspelled ends the previous section, which would otherwise receive its keys. */
    private void invalidHeader(int number, String type, String name) {
        var intended = InvisibleCharacters.remove(type).strip().toLowerCase(Locale.ROOT);
        boolean misspelled =
                syntax.isHeader(intended, InvisibleCharacters.remove(name).strip());
        inSection &= !misspelled;
        var hint = InvisibleCharacters.hint(type + name);
        report(
                number,
                "expected 'TYPE: NAME' or an indented 'KEY VALUE'"
                        + (misspelled && hint.isEmpty() ? "; did you mean '" + intended + ":'?" : hint));
    }

    private void property(int number, String line) {
        var parts = WHITE_SPACE.split(line, 2);
        var key = parts[0];
        if (!syntax.isKey(key)) {
            report(number, invalidKey(key, line));
        } else if (drafts.isEmpty()) {
            report(number, "expected a 'TYPE: NAME' line before this key");
        } else if (!inSection) {
            report(number, key + " is outside a section; remove the empty line above it, or correct the header");
        } else if (drafts.getLast().lines().containsKey(key) && !repeatable.contains(key)) {
            report(number, "duplicate key " + key);
        } else {
            var value = parts.length > 1 ? parts[1] : "";
            drafts.getLast().values().putIfAbsent(key, value);
            int first = drafts.getLast().lines().computeIfAbsent(key, _ -> number);
            if (repeatable.contains(key)) {
                occurrences.computeIfAbsent(first, _ -> new TreeMap<>()).put(number, value);
            }
        }
    }

    private String invalidKey(String key, String line) {
        var intended = key.toLowerCase(Locale.ROOT).replaceFirst(":$", "");
        if (syntax.isKey(intended)) {
            return "expected 'KEY VALUE'; did you mean " + intended + "?";
        }
        var visible = InvisibleCharacters.firstWord(key);
        return syntax.isKey(visible)
                ? "the key " + visible + " is ignored" + InvisibleCharacters.hint(key)
                        + ", and put a space between the key and its value"
                : "expected 'KEY VALUE'" + InvisibleCharacters.hint(line);
    }

    /** Returns the values of each repeatable key by line number, under the number of its first line. */
    Map<Integer, SortedMap<Integer, String>> occurrences() {
        return occurrences;
    }

    private void report(int number, String message) {
        problems.add(new FormatProblem(file, number, message));
    }
}
