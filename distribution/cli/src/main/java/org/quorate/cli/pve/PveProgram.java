package org.quorate.cli.pve;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.util.List;
import org.quorate.cli.client.CommandClient;
import org.quorate.cli.options.CommandGroup;
import org.quorate.cli.options.HomeOption;
import org.quorate.launcher.StartException;

/**
 * Runs {@code PROGRAM COMMAND ARGUMENTS} as the shell command {@code PROGRAM:COMMAND}, which parses the arguments. A new program needs an
 * entry in {@link #NAMES}, a {@link Manual} and a script in {@code bin}.
 */
public final class PveProgram {
    /** The names of the programs. */
    public static final List<String> NAMES = List.of("qm", "pct", "pvenode", "pvesm", "pvesr", "ha-manager");

    private PveProgram() {}

    /** Returns the model of a program for help, man pages and completion. */
    public static CommandGroup group(String program) {
        return Manual.of(program).group();
    }

    /** Runs a program and returns its exit code. */
    public static int run(String program, List<String> line) throws StartException {
        var invocation = Invocation.parse(program, line);
        var manual = Manual.of(program);
        var arguments = invocation.arguments();
        boolean helpCommand = !arguments.isEmpty() && arguments.getFirst().equals("help");
        var rest = arguments.subList(helpCommand ? 1 : 0, arguments.size());
        if (rest.isEmpty()) {
            System.out.print(manual.group().help());
            return 0;
        }
        var command = rest.getFirst();
        manual.require(command);
        if (helpCommand || invocation.help()) {
            System.out.print(manual.help(command));
            return 0;
        }
        var home = HomeOption.resolve(program, invocation.home().orElse(null));
        var operands = rest.subList(1, rest.size());
        if (GuestTerminal.COMMANDS.contains(program + " " + command)) {
            if (invocation.json()) {
                throw StartException.usage(program + " " + command + ": --json does not apply to this command");
            }
            return new GuestTerminal(program, command, home).run(operands);
        }
        return CommandClient.run(
                home,
                Invocation.statement(program + ":" + command, operands, invocation.json()),
                InputStream.nullInputStream(),
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err));
    }
}
