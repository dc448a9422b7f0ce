package org.quorate.operations.terminal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one style of results at a terminal: text that fits the width, values with units, and colored states. Immutable.
 *
 * @param values empty if the units of the fields are unknown, as in the result of a plugin
 */
public record TerminalStyle(int columns, boolean color, Optional<Values> values) {
    private static final int MIN_COLUMNS = 20;
    private static final Pattern FIELD = Pattern.compile("( *)([A-Za-z][\\w./-]*(?: [\\w./-]+)?):( +)(\\S.*)");
    private static final Pattern FREE_TEXT = Pattern.compile("( *)(description|comment|notes):");
    private static final Pattern DIFFERENCE = Pattern.compile("(--- |\\+\\+\\+ |@@ ).*");
    private static final Pattern FINDING = Pattern.compile("(WARNING|CRITICAL|ERROR|Warning)\\b");

    /** What precedes the text of a line that has two columns, such as an option with its description. */
    private static final Pattern LEAD = Pattern.compile(" *\\S+(?: \\S+){0,2} {2,}(?=\\S)| *");

    /** A command line that the user may copy. */
    private static final Pattern COMMAND = Pattern.compile(" *(quorate|pvecm) .*");

    /** Returns the text of a result in this style. Nothing is omitted. */
    public String restyle(String text) {
        var lines = text.lines().toList();
        var styled = new ArrayList<String>();
        for (int i = 0; i < lines.size(); ) {
            var rest = lines.subList(i, lines.size());
            int verbatim = verbatimLines(rest);
            var table = verbatim > 0 ? Optional.<TextTable>empty() : TextTable.at(rest);
            if (verbatim > 0) {
                styled.addAll(rest.subList(0, verbatim));
                i += verbatim;
            } else if (table.isPresent()) {
                styled.addAll(lines(table.get()));
                i += 1 + table.get().rows().size();
            } else {
                styled.addAll(line(lines, i++));
            }
        }
        return join(styled);
    }

    /** Returns a table in this style. The cells must not contain control characters. */
    public String table(List<String> titles, List<List<String>> rows) {
        return join(lines(new TextTable(0, titles, rows)));
    }

    /** Returns whether a text begins with a table that has rows. */
    public static boolean beginsWithTable(String text) {
        return !text.isEmpty()
                && TextTable.at(text.lines().toList())
                        .filter(table -> !table.rows().isEmpty())
                        .isPresent();
    }

    /** Returns whether a text is a table without rows. */
    public static boolean isEmptyTable(String text) {
        return text.lines().count() == 1 && TextTable.at(text.lines().toList()).isPresent();
    }

    /** Returns the sentence for an empty result of a command with this description; none unless the command lists or shows something. */
    public static String nothing(String description) {
        var subject = Pattern.compile(
                        "(?:List|Show)s? (?:the |all )?((?:(?! with | and | in their | in the order)[^,;:.\\n]|\\.\\w)+)")
                .matcher(description);
        if (!subject.lookingAt()) {
            return "";
        }
        var things = subject.group(1)
                .replaceFirst(" of (the cluster|an? .*|one .*)$", "")
                .replaceFirst(" of this node$", " on this node");
        return things.matches("(?!each |what |a )([\\w-]+ ){0,4}\\w*[^s\\W]s( (of|on|that|for|from|about) .*)?")
                ? "No " + things + ".\n"
                : description.startsWith("List") ? "The list is empty.\n" : "Nothing to show.\n";
    }

    private static String join(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** Counts the lines at the start that show a user's text: the differences of a file, or a description of several lines. */
    private static int verbatimLines(List<String> lines) {
        if (DIFFERENCE.matcher(lines.getFirst()).matches()) {
            return lines.size();
        }
        var field = FREE_TEXT.matcher(lines.getFirst());
        return field.matches()
                ? 1
                        + (int) lines.stream()
                                .skip(1)
                                .takeWhile(line -> line.startsWith(field.group(1) + " "))
                                .count()
                : 0;
    }

    private List<String> lines(TextTable table) {
        var names = lowerCase(table.titles());
        var rows = table.rows().stream()
                .map(row -> IntStream.range(0, row.size())
                        .mapToObj(i -> readable(table.titles().get(i), row.get(i), names))
                        .toList())
                .toList();
        var titles = table.titles().stream()
                .map(title -> values.isPresent() ? Values.title(title) : title)
                .toList();
        return new TableLayout(titles, rows, room(table.indent()), new Colors(color))
                .lines().stream().map(line -> " ".repeat(table.indent()) + line).toList();
    }

    private List<String> line(List<String> lines, int index) {
        var line = lines.get(index).stripTrailing();
        var colors = new Colors(color);
        if (line.contains("\t") || COMMAND.matcher(line).matches()) {
            return List.of(line);
        }
        var field = FIELD.matcher(line);
        var finding = FINDING.matcher(line);
        if (field.matches() && !finding.lookingAt()) {
            var siblings = Character.isDigit(field.group(4).charAt(0))
                    ? siblings(lines, index, field.group(1))
                    : Set.<String>of();
            var value = readable(field.group(2), field.group(4), siblings);
            return wrap(line.substring(0, field.start(4)), value, part -> colors.value(field.group(2), part));
        }
        var lead = LEAD.matcher(line);
        int start = lead.lookingAt() ? lead.end() : 0;
        var wrapped = wrap(line.substring(0, start), line.substring(start), part -> part);
        if (finding.lookingAt()) {
            wrapped.set(0, colors.states(finding.group()) + wrapped.getFirst().substring(finding.end()));
        }
        return wrapped;
    }

    /** Wraps a text, and aligns the further lines with its start. A lead that leaves too little room gets a line of its own. */
    private List<String> wrap(String lead, String text, UnaryOperator<String> paint) {
        boolean alone = !lead.isBlank()
                && Lines.width(lead + (lead.length() > room(0) / 2 ? text : text.split(" ", 2)[0])) > room(0);
        int indent = alone ? lead.length() - lead.stripLeading().length() + 4 : lead.length();
        var lines = new ArrayList<>(alone ? List.of(lead.stripTrailing()) : List.<String>of());
        for (var part : Lines.wrapProse(text, room(indent))) {
            lines.add((lines.isEmpty() ? lead : " ".repeat(indent)) + paint.apply(part));
        }
        return lines;
    }

    private int room(int indent) {
        return Math.max(MIN_COLUMNS, columns - indent);
    }

    /** Returns the names of the fields of the object to which a line belongs. */
    private static Set<String> siblings(List<String> lines, int index, String indent) {
        Predicate<String> inside = line -> line.startsWith(indent) && !line.isBlank();
        return Stream.concat(
                        lines.subList(0, index).reversed().stream().takeWhile(inside),
                        lines.subList(index, lines.size()).stream().takeWhile(inside))
                .map(line -> line.substring(indent.length()).split(":", 2)[0].toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static Set<String> lowerCase(Collection<String> names) {
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    private String readable(String field, String value, Set<String> siblings) {
        return values.map(known -> known.readable(field, value, siblings)).orElse(value);
    }
}
