package org.quorate.cli.reference;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Formats the model of one command as roff. The generator in picocli-codegen emits AsciiDoc, which would need Asciidoctor. */
final class ManPage {
    private final StringBuilder roff = new StringBuilder();
    private final CommandLine command;

    private ManPage(CommandLine command) {
        this.command = command;
    }

    /** Returns the name of the page, such as {@code pvecm-add}. */
    static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName("-");
    }

    /** Returns the subcommands without the mere aliases. */
    static Map<String, CommandLine> listed(CommandLine command) {
        var listed = new LinkedHashMap<>(command.getSubcommands());
        listed.values()
                .removeIf(nested -> nested.getCommandSpec().usageMessage().hidden());
        return listed;
    }

    static String of(CommandLine command) {
        return new ManPage(command).format();
    }

    private String format() {
        var spec = command.getCommandSpec();
        macro(".TH " + escape(name(command).toUpperCase(Locale.ROOT)) + " 1 \"\" Quorate \"Quorate Manual\"");
        macro(".nh");
        macro(".ad l");
        macro(".SH NAME");
        macro(escape(name(command) + " - " + join(spec.usageMessage().header())));
        macro(".SH SYNOPSIS");
        synopsis();
        section("DESCRIPTION", spec.usageMessage().description().length > 0);
        for (var paragraph : spec.usageMessage().description()) {
            macro(".PP");
            text(join(paragraph));
        }
        section("ARGUMENTS", !spec.positionalParameters().isEmpty());
        spec.positionalParameters().forEach(parameter -> item(parameter.paramLabel(), parameter.description()));
        macro(".SH OPTIONS");
        spec.options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> item(label(option), option.description()));
        section("COMMANDS", !command.getSubcommands().isEmpty());
        listed(command)
                .forEach((name, subcommand) ->
                        item(name, subcommand.getCommandSpec().usageMessage().header()));
        macro(".SH SEE ALSO");
        text(
                command.getParent() == null
                        ? "Each command has its own page, named " + name(command) + "-COMMAND(1), or a --help option."
                        : name(command.getParent()) + "(1)");
        return roff.toString();
    }

    private void synopsis() {
        var custom = command.getCommandSpec().usageMessage().customSynopsis();
        if (custom.length == 0) {
            text(new CommandLine.Help(
                            command.getCommandSpec(), CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                    .synopsis(0)
                    .replaceAll("\\s+", " "));
        }
        for (var line : custom) {
            text(join(line));
            macro(".br");
        }
    }

    private static String label(OptionSpec option) {
        return String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
    }

    /** Descriptions in picocli are format strings. */
    private static String join(String... lines) {
        return String.join(" ", lines).replace("%n", " ").replace("%%", "%");
    }

    private void section(String title, boolean present) {
        if (present) {
            macro(".SH " + title);
        }
    }

    private void item(String term, String[] description) {
        macro(".TP");
        macro("\\fB" + escape(term) + "\\fR");
        text(join(description));
    }

    private void macro(String line) {
        roff.append(line).append('\n');
    }

    /** The zero-width prefix keeps a leading dot from being read as a request. */
    private void text(String text) {
        text.lines().forEach(line -> macro("\\&" + escape(line.strip())));
    }

    private static String escape(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("~", "\\(ti");
    }
}
