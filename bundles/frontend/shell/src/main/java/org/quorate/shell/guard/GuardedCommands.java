package org.quorate.shell.guard;

/** Creates the guarded commands that are registered with Gogo. */
public final class GuardedCommands {
    private GuardedCommands() {}

    /** Gogo's command {@code type} recognizes a command only by this simple class name. */
    static final class CommandProxy extends GuardedCommand {
        private CommandProxy(
                String scope,
                String function,
                org.apache.felix.gogo.runtime.CommandProxy command,
                CommandService service) {
            super(scope, function, command, service);
        }
    }

    /** Guards one function of a service. */
    public static GuardedCommand of(
            String scope, String function, org.apache.felix.gogo.runtime.CommandProxy command, CommandService service) {
        return new CommandProxy(scope, function, command, service);
    }
}
