package org.quorate.operations.declaration;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.spi.command.Table;

/**
 * The arguments of a command, for its parser, help and completion.
 *
 * @param words the noun, the verb and any further words
 * @param open whether other options than the listed ones are accepted
 */
public record CommandSyntax(
        List<String> words, String description, List<Argument> operands, List<Argument> options, boolean open) {
    /** The name of the operand whose values are named parameters. */
    public static final String PAIRS = "KEY=VALUE";

    static final String PROMPTED = "; read from the terminal or standard input";

    /**
     * An operand or option.
     *
     * @param names without dashes; the first one is that of the parameter
     * @param label stands for the value in help; empty for a flag
     * @param choices all valid values, if they are known
     */
    public record Argument(
            List<String> names,
            String label,
            String description,
            boolean required,
            boolean repeated,
            List<String> choices) {
        /** Returns the name of the parameter. */
        public String name() {
            return names.getFirst();
        }

        /** Returns whether the option needs no value. */
        public boolean isFlag() {
            return label.isEmpty();
        }

        /** Returns whether the flag asks for a secret. */
        public boolean isPrompted() {
            return description.endsWith(PROMPTED);
        }

        /** Returns the names with their dashes. */
        public List<String> spellings() {
            return names.stream()
                    .map(name -> (name.length() == 1 ? "-" : "--") + name)
                    .toList();
        }
    }

    /** Returns the name in the shell, such as {@code user:token}. */
    public String shellName() {
        return words.getFirst() + ":" + words.get(1);
    }

    /** Returns the words that the shell passes as arguments. */
    public List<String> subcommand() {
        return words.subList(2, words.size());
    }

    /** Returns the first line of the description. */
    public String summary() {
        return description.lines().findFirst().orElse("");
    }

    /** Returns what follows the noun and verb in a usage line; it is empty or begins with a space. */
    public String synopsis() {
        var parts = new ArrayList<>(subcommand());
        for (var operand : operands) {
            var label = operand.label + (operand.repeated ? "..." : "");
            parts.add(operand.required ? label : "[" + label + "]");
        }
        options.stream()
                .filter(Argument::required)
                .forEach(option -> parts.add(("--" + option.name() + " " + option.label).strip()));
        if (open || options.stream().anyMatch(option -> !option.required)) {
            parts.add("[OPTIONS]");
        }
        return parts.stream().map(part -> " " + part).collect(Collectors.joining());
    }

    /** Returns the usage line and a line for each argument, without a final newline. */
    public String usage(String command) {
        var table = new Table("", "", "");
        operands.forEach(operand -> table.row("", operand.label, operand.description));
        options.forEach(option -> table.row(
                "", (String.join(", ", option.spellings()) + " " + option.label).strip(), option.description));
        return "usage: " + command + synopsis()
                + table.toString().replaceFirst("^ +", "").stripTrailing();
    }
}
