package org.quorate.storage.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** The operands and options of a command. An option is {@code --NAME VALUE}, {@code -NAME VALUE} or {@code --NAME=VALUE}. */
record Arguments(String command, String usage, List<String> operands, Map<String, String> options) {
    /** Parses a command line that must have exactly {@code count} operands, and only the named options. */
    static Arguments parse(String command, String usage, String[] line, int count, String... names)
            throws CommandFailedException {
        var parsed = new Arguments(command, usage, new ArrayList<>(), new HashMap<>());
        var rest = List.of(line).iterator();
        while (rest.hasNext()) {
            var argument = rest.next();
            if (!argument.matches("(?s)--?[a-z].*")) {
                parsed.operands.add(argument);
                continue;
            }
            var option = argument.replaceFirst("^--?", "").split("=", 2);
            if (!List.of(names).contains(option[0])) {
                throw parsed.invalid("unknown option " + argument);
            }
            if (option.length == 1 && !rest.hasNext()) {
                throw parsed.invalid(argument + " needs a value");
            }
            if (parsed.options.put(option[0], option.length == 2 ? option[1] : rest.next()) != null) {
                throw parsed.invalid("--" + option[0] + " is given twice");
            }
        }
        if (parsed.operands.size() != count) {
            throw parsed.invalid("found " + parsed.operands.size() + " arguments, expected " + count);
        }
        return parsed;
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /** Returns the content types of {@code --content}; empty if the option is absent. */
    List<String> content() throws CommandFailedException {
        var content = Values.list(option("content").orElse(""));
        if (!content.stream().allMatch(type -> type.matches("images|rootdir|iso|vztmpl|backup|snippets|import"))) {
            throw invalid("--content must be images, rootdir, iso, vztmpl, backup, snippets or import");
        }
        return content;
    }

    long guest(String text) throws CommandFailedException {
        if (!text.matches("[1-9][0-9]{2,8}")) {
            throw invalid("found VMID '" + text + "', must be a number from 100 to 999999999");
        }
        return Long.parseLong(text);
    }

    CommandFailedException invalid(String problem) {
        return new CommandFailedException(
                "pvesm " + command + ": " + Table.printable(problem) + "; usage: pvesm " + command + " " + usage);
    }
}
