package org.quorate.ha.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** The arguments of {@code ha-manager}: operands, and options as {@code --name value}, {@code --name=value} or {@code -name value}. */
final class CommandLine {
    private static final int USAGE = 2;
    private static final Pattern OPTION = Pattern.compile("--?([A-Za-z][^=]*)(?:=(.*))?", Pattern.DOTALL);

    /** These need no value. */
    private static final Set<String> FLAGS =
            Set.of("disable", "failback", "nofailback", "purge", "restricted", "strict", "verbose");

    private final String command;
    private final List<String> operands = new ArrayList<>();
    private final Map<String, String> options = new LinkedHashMap<>();

    CommandLine(String command, String... arguments) throws CommandFailedException {
        this.command = "ha-manager " + command;
        var rest = new ArrayList<>(List.of(arguments));
        while (!rest.isEmpty()) {
            var argument = rest.removeFirst();
            var option = OPTION.matcher(argument);
            if (!option.matches()) {
                operands.add(argument);
            } else if (options.put(option.group(1), value(option.group(1), Optional.ofNullable(option.group(2)), rest))
                    != null) {
                throw error("option --" + option.group(1) + " is given twice");
            }
        }
    }

    private String value(String name, Optional<String> attached, List<String> rest) throws CommandFailedException {
        if (FLAGS.contains(name)) {
            boolean follows = !rest.isEmpty() && Values.bool(rest.getFirst()).isPresent();
            var text = attached.orElseGet(() -> follows ? rest.removeFirst() : "1");
            return Values.bool(text).orElseThrow(() -> error("--" + name + ": found '" + text + "', must be 0 or 1"))
                    ? "1"
                    : "0";
        }
        if (attached.isEmpty() && rest.isEmpty()) {
            throw error("option --" + name + " needs a value, or is unknown");
        }
        return attached.orElseGet(rest::removeFirst);
    }

    /** Takes the next operand, which is required. */
    String operand(String label) throws CommandFailedException {
        if (operands.isEmpty()) {
            throw error(label + " is missing");
        }
        return operands.removeFirst();
    }

    /** Takes the next operand, which must be one of the words. */
    String word(String label, String... words) throws CommandFailedException {
        var choices = String.join(", ", words);
        var word = operand(label + " (" + choices + ")");
        if (!List.of(words).contains(word)) {
            throw error(label + ": found '" + word + "', must be one of " + choices);
        }
        return word;
    }

    Optional<String> take(String name) {
        return Optional.ofNullable(options.remove(name));
    }

    /** Takes the options that set the given keys. */
    Map<String, String> values(List<String> keys) {
        var values = new LinkedHashMap<String, String>();
        keys.forEach(key -> take(key).ifPresent(value -> values.put(key, value)));
        return values;
    }

    /** Does the same as {@link #values}, and adds an empty value for each key in {@code --delete}. */
    Map<String, String> changes(List<String> keys) throws CommandFailedException {
        var values = values(keys);
        for (var key : Values.list(take("delete").orElse(""))) {
            if (!keys.contains(key)) {
                throw error("--delete: found '" + key + "', must be among " + String.join(", ", keys));
            }
            if (values.put(key, "") != null) {
                throw error("'" + key + "' cannot be both set and deleted");
            }
        }
        return values;
    }

    /** Refuses everything that was not taken. */
    void finish() throws CommandFailedException {
        if (!operands.isEmpty()) {
            throw error("unexpected argument '" + operands.getFirst() + "'");
        }
        if (!options.isEmpty()) {
            throw error("unknown option --" + options.keySet().iterator().next());
        }
    }

    /** Returns a failure with the exit code for invalid arguments. */
    CommandFailedException error(String problem) {
        return new CommandFailedException(command + ": " + Table.printable(problem), USAGE);
    }

    /** Returns a failure with exit code 1. */
    CommandFailedException failure(String problem) {
        return new CommandFailedException(command + ": " + Table.printable(problem));
    }
}
