package org.quorate.cli.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.launcher.StartException;

/** The {@code pvecm} commands that change the cluster membership of this node: create, add and leave. */
final class MembershipCommands {
    private MembershipCommands() {}

    /** Creates the picocli command; empty if the command still parses its own arguments. */
    static Optional<Callable<Integer>> command(String name) {
        return Optional.empty();
    }

    /** Runs a command that parses its own arguments, which include its name. */
    static int run(String name, List<String> arguments) throws StartException {
        return switch (name) {
            case "create" -> CreateProgram.run(arguments);
            case "add" -> JoinProgram.run(arguments);
            case "leave" -> LeaveProgram.run(arguments);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
