package org.quorate.cli.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.quorate.launcher.StartException;

/** Runs a command during which the node may restart, and which continues where it was when it is repeated. */
public final class RepeatedCommand {
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private RepeatedCommand() {}

    /** Returns whether a shell command is of this kind. */
    public static boolean appliesTo(String command) {
        return command.equals("cluster:rename");
    }

    /** Calls the command as {@link CommandClient#call} does, and again whenever the connection is lost. */
    public static int call(Path home, String command, List<String> arguments, boolean json) throws StartException {
        while (true) {
            boolean wasRunning = NodeLocation.isRunning(home);
            try {
                return CommandClient.call(home, command, arguments, json);
            } catch (StartException e) {
                if (!wasRunning || !awaitNode(home)) {
                    throw e;
                }
            }
        }
    }

    private static boolean awaitNode(Path home) {
        long deadline = System.nanoTime() + RESTART_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            try {
                if (CommandClient.ask(home, "node:state").exitCode() == 0) {
                    return true;
                }
            } catch (StartException _) {
                // the node is still starting
            }
        }
        return false;
    }
}
