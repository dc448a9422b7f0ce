package org.quorate.cli.tree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;

/**
 * The shell commands of the distribution, which the build lists in {@code lib/commands.tsv}. A line has the fields of one entry, followed by
 * those of each argument. Lines are parsed on demand, because every program reads the file when it starts.
 */
public final class Catalog {
    private static final String FILE = "lib/commands.tsv";
    private static final String NEWLINE = "\u001f";
    private static final int ENTRY_FIELDS = 5;
    private static final int ARGUMENT_FIELDS = 5;

    private final List<String> lines;

    /**
     * One spelling of a declared command, or one method of a Gogo command.
     *
     * @param operation the same for all routes and commands of one operation; empty for a Gogo method
     * @param aliasOf the words of the preferred spelling; empty if this is it
     */
    public record Entry(CommandSyntax syntax, String operation, String aliasOf) {
        /** Returns the words, separated by spaces. */
        public String name() {
            return String.join(" ", syntax.words());
        }
    }

    private Catalog(List<String> lines) {
        this.lines = lines;
    }

    /** Creates a catalog of these commands. */
    public static Catalog of(List<Entry> entries) {
        return new Catalog(entries.stream()
                .sorted(Comparator.comparing(Entry::name))
                .map(Catalog::format)
                .toList());
    }

    /** Reads the catalog of a distribution. */
    public static Catalog read(Path distribution) throws StartException {
        var file = distribution.resolve(FILE);
        try {
            return new Catalog(List.of(Files.readString(file).split("\n", 0)));
        } catch (IOException e) {
            throw StartException.environment(
                    file + " cannot be read (" + IoErrors.describe(e) + "); reinstall Quorate");
        }
    }

    /** Stores the catalog in a distribution. */
    public void write(Path distribution) throws IOException {
        Files.write(distribution.resolve(FILE), lines);
    }

    /** Returns the first words of all commands, sorted. */
    public List<String> nouns() {
        return lines.stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .distinct()
                .toList();
    }

    /** Returns the commands of a noun, sorted by their words. */
    public List<Entry> entries(String noun) {
        var prefix = noun + " ";
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(Catalog::parse)
                .toList();
    }

    private static String format(Entry entry) {
        var syntax = entry.syntax;
        var fields = new ArrayList<>(List.of(
                entry.name(), entry.operation, entry.aliasOf, syntax.open() ? "open" : "", syntax.description()));
        syntax.operands().forEach(operand -> fields.addAll(format("operand", operand)));
        syntax.options().forEach(option -> fields.addAll(format("option", option)));
        fields.replaceAll(field -> field.replace('\t', ' ').replace("\n", NEWLINE));
        return String.join("\t", fields);
    }

    private static List<String> format(String kind, Argument argument) {
        return List.of(
                kind + (argument.required() ? " required" : "") + (argument.repeated() ? " repeated" : ""),
                String.join(" ", argument.names()),
                argument.label(),
                argument.description(),
                String.join(" ", argument.choices()));
    }

    private static Entry parse(String line) {
        var fields = line.replace(NEWLINE, "\n").split("\t", -1);
        var operands = new ArrayList<Argument>();
        var options = new ArrayList<Argument>();
        for (int i = ENTRY_FIELDS; i < fields.length; i += ARGUMENT_FIELDS) {
            var traits = words(fields[i]);
            var argument = new Argument(
                    words(fields[i + 1]),
                    fields[i + 2],
                    fields[i + 3],
                    traits.contains("required"),
                    traits.contains("repeated"),
                    words(fields[i + 4]));
            (traits.contains("operand") ? operands : options).add(argument);
        }
        return new Entry(
                new CommandSyntax(words(fields[0]), fields[4], operands, options, !fields[3].isEmpty()),
                fields[1],
                fields[2]);
    }

    private static List<String> words(String field) {
        return field.isEmpty() ? List.of() : List.of(field.split(" ", -1));
    }
}
