package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaFile;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.Spelling;

/** Splits an HA file at its unindented lines and parses each block separately, so that an invalid line affects only its own section. */
final class HaSections {
    /** An invalid header that resembles one of these is probably a key without its indentation. */
    private static final Set<String> KEYS =
            Set.of("state", "group", "strict", "restricted", "nodes", "resources", "disable");

    private final HaFile file;
    private final String effect;
    private final Map<String, SectionCheck> sections = new LinkedHashMap<>();
    private final List<Orphan> orphans = new ArrayList<>();
    private @Nullable SectionCheck last;
    private @Nullable HaProblem lostHeader;

    /** Lines without a valid header. */
    record Orphan(HaProblem problem, String text) {}

    /** Parses a file. The effect describes what happens to a section with an error. */
    HaSections(HaFile file, String text, String effect) {
        this.file = file;
        this.effect = effect;
        var lines =
                (text.startsWith("\uFEFF") ? text.substring(1) : text).lines().toList();
        int start = 0;
        for (int index = 1; index <= lines.size(); index++) {
            if (index == lines.size() || isUnindented(lines.get(index))) {
                add(
                        lines.subList(start, index),
                        start,
                        start == 0 || lines.get(start - 1).isBlank());
                start = index;
            }
        }
    }

    private static boolean isUnindented(String line) {
        return !line.isBlank() && !Character.isWhitespace(line.charAt(0)) && !line.startsWith("#");
    }

    private static String firstWord(String line) {
        return line.strip().split("\\s", 2)[0];
    }

    private static boolean resemblesKey(String line) {
        return Spelling.nearest(firstWord(line), KEYS).isPresent();
    }

    private void add(List<String> lines, int offset, boolean followsEmptyLine) {
        var text = String.join("\n", lines) + "\n";
        // The added line keeps the parser from accepting a byte order mark in the middle of the file.
        var block = SectionFile.parse(file.path(), SectionSyntax.HA, "\n" + text);
        if (!block.sections().isEmpty()) {
            var check = open(shifted(block.sections().getFirst(), offset - 1), text);
            for (var problem : block.problems()) {
                var error = check.error(problem.line() + offset - 1, "", problem.message());
                var word = firstWord(lines.get(problem.line() - 2));
                if (word.contains(":") && lostHeader == null) {
                    lostHeader = error; // may be an indented header
                }
            }
            last = check;
        } else if (!block.problems().isEmpty()) {
            var first = block.problems().getFirst();
            int line = first.line() + offset - 1;
            var problem = new HaProblem(file, line, "", "", true, first.message(), effect);
            orphans.add(new Orphan(problem, text));
            if (lostHeader == null) {
                lostHeader = problem;
            }
            if (last != null && (!followsEmptyLine || resemblesKey(lines.getFirst()))) {
                last.error(last.section().line(), "", "the invalid line " + line + " may belong to this section");
            }
            last = null;
        }
    }

    private SectionCheck open(Section section, String text) {
        var earlier = sections.get(section.id());
        var check = new SectionCheck(file, section, earlier == null ? text : earlier.text() + text, effect);
        if (earlier != null) {
            check.error(
                    section.line(),
                    "",
                    "already defined in line " + earlier.section().line());
        }
        sections.put(section.id(), check);
        return check;
    }

    private static Section shifted(Section section, int lines) {
        var keyLines = new HashMap<>(section.keyLines());
        keyLines.replaceAll((_, line) -> line + lines);
        return new Section(section.line() + lines, section.type(), section.name(), section.properties(), keyLines);
    }

    /** Returns the sections in file order. */
    Collection<SectionCheck> all() {
        return sections.values();
    }

    Optional<SectionCheck> find(String id) {
        return Optional.ofNullable(sections.get(id));
    }

    List<Orphan> orphans() {
        return orphans;
    }

    /** Returns the first invalid line that may be a header. The file may then have more sections than {@link #all} returns. */
    Optional<HaProblem> lostHeader() {
        return Optional.ofNullable(lostHeader);
    }

    /** Returns the problems found so far, by line. */
    List<HaProblem> problems() {
        var problems = new ArrayList<HaProblem>();
        orphans.forEach(orphan -> problems.add(orphan.problem()));
        sections.values().forEach(check -> problems.addAll(check.problems()));
        problems.sort(Comparator.comparingInt(HaProblem::line));
        return problems;
    }
}
