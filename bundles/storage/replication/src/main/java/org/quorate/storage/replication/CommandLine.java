package org.quorate.storage.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.pve.formats.Values;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Table;

/** The operands and options of a command. An option is {@code --NAME VALUE}, {@code -NAME VALUE} or {@code --NAME=VALUE}. */
record CommandLine(String command, String usage, List<String> operands, Map<String, String> options) {
    private static final Set<String> FLAGS = Set.of("disable", "force", "keep");

    /** Parses a line that must have exactly {@code count} operands, and only the options that the usage names. A flag needs no value. */
    static CommandLine parse(String command, String usage, String[] line, int count) throws CommandFailedException {
        var parsed = new CommandLine(command, usage, new ArrayList<>(), new TreeMap<>());
        var rest = new ArrayList<>(List.of(line));
        while (!rest.isEmpty()) {
            var argument = rest.removeFirst();
            if (!argument.matches("(?s)--?[a-z].*")) {
                parsed.operands.add(argument);
                continue;
            }
            var option = argument.replaceFirst("^--?", "").split("=", 2);
            var name = option[0];
            if (!usage.contains("[--" + name + " ") && !usage.contains("[--" + name + "]")) {
                throw parsed.invalid("unknown option " + argument);
            }
            boolean bare = FLAGS.contains(name)
                    && (rest.isEmpty() || Values.bool(rest.getFirst()).isEmpty());
            if (option.length == 1 && !bare && rest.isEmpty()) {
                throw parsed.invalid(argument + " needs a value");
            }
            String value = option.length == 2 ? option[1] : bare ? "1" : rest.removeFirst();
            if (FLAGS.contains(name)) {
                value = Values.bool(value).orElseThrow(() -> parsed.invalid("--" + name + " must be 0 or 1"))
                        ? "1"
                        : "0";
            }
            if (parsed.options.put(name, value) != null) {
                throw parsed.invalid("--" + name + " is given twice");
            }
        }
        if (parsed.operands.size() != count) {
            throw parsed.invalid("found " + parsed.operands.size() + " arguments, expected " + count);
        }
        if (count > 0 && !parsed.id().matches(ReplicationConfig.ID)) {
            throw parsed.invalid("found job ID '" + parsed.id() + "', must be " + ReplicationConfig.ID_RULE);
        }
        return parsed;
    }

    String id() {
        return operands.getFirst();
    }

    boolean flag(String name) {
        return "1".equals(options.get(name));
    }

    /** Returns the checked keys of the job as the file has them. An empty value removes a key. */
    Map<String, String> keys() throws CommandFailedException {
        var keys = new TreeMap<String, String>();
        for (var name : Values.list(options.getOrDefault("delete", ""))) {
            if (!name.matches("schedule|rate|comment|disable|remove_job") || options.containsKey(name)) {
                throw invalid("cannot delete '" + name + "'");
            }
            keys.put(name, "");
        }
        for (var name : ReplicationConfig.KEYS.keys()) {
            var given = options.get(name);
            if (given != null) {
                String value = name.equals("comment") ? TextEncoding.encode(given.strip()) : given.strip();
                var problem = ReplicationConfig.KEYS.problem(name, value);
                if (problem.isPresent()) {
                    throw invalid(problem.get());
                }
                keys.put(name, name.equals("disable") && value.equals("0") ? "" : value);
            }
        }
        return keys;
    }

    CommandFailedException invalid(String problem) {
        return failed(problem + "; usage: pvesr " + command + " " + usage);
    }

    CommandFailedException failed(String problem) {
        return new CommandFailedException("pvesr " + command + ": " + Table.printable(problem));
    }
}
