package org.quorate.guest.command;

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

/**
 * A command line in Proxmox VE's syntax: {@code --name value}, {@code --name=value} or {@code -name value}. A boolean option needs no
 * value. A command takes the operands and options that it interprets, and passes the remaining options to a service.
 */
final class Arguments {
    private static final int USAGE = 2;
    private static final Pattern OPTION = Pattern.compile("--?([A-Za-z][^=]*)(?:=(.*))?", Pattern.DOTALL);
    private static final Pattern VMID = Pattern.compile("[1-9][0-9]{2,8}");

    /** The options whose repeated values form one list. */
    private static final Set<String> LISTS = Set.of("delete", "revert", "vms");

    /** The boolean parameters of the operations, followed by the boolean keys of the configurations. */
    private static final Set<String> FLAGS = Set.copyOf(Values.list("""
            current destroy-unreferenced-disks force force-stop forceStop full online purge restart skiplock start verbose
            overrule-shutdown with-local-disks
            acpi allow-ksm autostart ciupgrade console debug freeze keephugepages kvm localtime numa onboot protection reboot
            tablet tdf template unprivileged"""));

    private final String command;
    private final List<String> operands = new ArrayList<>();
    private final Map<String, String> options = new LinkedHashMap<>();

    /**
     * Parses the arguments.
     *
     * @param command the name of the command, for messages
     */
    Arguments(String command, String... arguments) throws CommandFailedException {
        this.command = command;
        var rest = new ArrayList<>(List.of(arguments));
        while (!rest.isEmpty()) {
            var argument = rest.removeFirst();
            var option = OPTION.matcher(argument);
            if (argument.equals("--")) {
                operands.addAll(rest);
                rest.clear();
            } else if (option.matches()) {
                var name = option.group(1);
                add(name, option.group(2) == null ? takeValue(name, rest) : option.group(2));
            } else {
                operands.add(argument);
            }
        }
    }

    private String takeValue(String name, List<String> rest) throws CommandFailedException {
        if (FLAGS.contains(name)) {
            return !rest.isEmpty() && Values.bool(rest.getFirst()).isPresent() ? rest.removeFirst() : "1";
        }
        if (rest.isEmpty()) {
            throw error("option --" + name + " needs a value, or is unknown");
        }
        return rest.removeFirst();
    }

    private void add(String name, String text) throws CommandFailedException {
        var value = text;
        if (FLAGS.contains(name)) {
            boolean enabled =
                    Values.bool(text).orElseThrow(() -> error("--" + name + ": found '" + text + "', must be 0 or 1"));
            value = enabled ? "1" : "0";
        }
        if (options.containsKey(name) && !LISTS.contains(name)) {
            throw error("option --" + name + " is given twice");
        }
        options.merge(name, value, (first, second) -> first + "," + second);
    }

    /** Takes the next operand as a VMID. */
    long id() throws CommandFailedException {
        var text = operand("VMID");
        if (!VMID.matcher(text).matches()) {
            throw error("VMID: found '" + text + "', must be a number from 100 to 999999999");
        }
        return Long.parseLong(text);
    }

    /** Takes the next operand, which is required. */
    String operand(String label) throws CommandFailedException {
        if (operands.isEmpty()) {
            throw error(label + " is missing");
        }
        return operands.removeFirst();
    }

    /** Takes all remaining operands. */
    List<String> operands() {
        var rest = List.copyOf(operands);
        operands.clear();
        return rest;
    }

    /** Turns the next operand, if there is one, into an option. */
    void operandAs(String name) throws CommandFailedException {
        if (!operands.isEmpty()) {
            add(name, operands.removeFirst());
        }
    }

    Optional<String> take(String name) {
        return Optional.ofNullable(options.remove(name));
    }

    boolean takeFlag(String name) {
        return "1".equals(options.remove(name));
    }

    /** Returns the remaining options, and refuses remaining operands. */
    Map<String, String> parameters() throws CommandFailedException {
        if (!operands.isEmpty()) {
            throw error("unexpected argument '" + operands.getFirst() + "'");
        }
        return new LinkedHashMap<>(options);
    }

    /** Refuses everything that was not taken. */
    void finish() throws CommandFailedException {
        var unknown = parameters().keySet();
        if (!unknown.isEmpty()) {
            throw error("unknown option --" + unknown.iterator().next());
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
