package org.quorate.cli.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;
import org.quorate.launcher.home.JoinHome;

/**
 * A node that runs without a cluster, and becomes a member of one while it does.
 *
 * @param name that it has kept for itself until now, and goes on with
 */
record LoneNode(Path home, long pid, String name) {
    /** To start, to find the others, and to have their tree. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final long LOOK_MILLIS = 200;

    /**
     * Absent if none runs there.
     *
     * @throws StartException if one does that has a cluster, or is to have none
     */
    static Optional<LoneNode> in(Path home, String command, Arguments arguments) throws StartException {
        if (!NodeSocket.isRunning(home)) {
            return Optional.empty();
        }
        var state = state(home);
        var name = state.getOrDefault("name", "");
        if (!isTrue(state, "alone")) {
            throw StartException.environment(command + ": the node that runs in " + home
                    + " has a cluster already, or was started with --local; if that is over, stop it first");
        }
        var given = arguments.value(NodeName.OPTION).orElse(name);
        if (!given.equals(name)) {
            throw StartException.usage(command + ": " + NodeName.OPTION + ": found " + given
                    + ", but the node that runs here was started as " + name);
        }
        return Optional.of(new LoneNode(home, Long.parseLong(state.getOrDefault("pid", "0")), name));
    }

    private static Map<String, String> state(Path home) throws StartException {
        return CommandClient.ask(home, "node:state")
                .output()
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static boolean isTrue(Map<String, String> state, String key) {
        return "yes".equals(state.get(key));
    }

    /** Has it start again with the files that are there now; returns when it may act in its cluster. */
    void enter(String command) throws StartException {
        CommandClient.ask(home, "node:restart");
        long begun = System.nanoTime();
        while (!isQuorateMember(command)) {
            if (ProcessHandle.of(pid).isEmpty()) {
                throw StartException.environment(
                        command + ": the node has ended; " + home.resolve("log") + " has the reason");
            }
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw StartException.environment(command + ": " + name + " has its cluster, and is not quorate after "
                        + PATIENCE.toSeconds() + " s; 'pvecm explain' says why");
            }
            pause(command);
        }
    }

    /** Returns whether a node runs in a home without a cluster, and its cluster file system is ready. */
    static boolean isStandalone(Path home) {
        try {
            var state = state(home);
            return isTrue(state, "alone") && "synced".equals(state.get("tree"));
        } catch (StartException e) {
            return false; // it does not respond while it restarts
        }
    }

    /** Restarts a node whose cluster files are to be removed, and returns its name once it runs as a standalone node. */
    static String restartStandalone(Path home, String command) throws StartException {
        var pid = Long.parseLong(state(home).getOrDefault("pid", "0"));
        CommandClient.ask(home, "node:restart");
        long begun = System.nanoTime();
        while (!isStandalone(home)) {
            if (ProcessHandle.of(pid).isEmpty() || System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw StartException.environment(command + ": the node has not come back as a standalone node; see "
                        + home.resolve("log") + ", then run '" + command + "' again");
            }
            pause(command);
        }
        return state(home).getOrDefault("name", "");
    }

    private boolean isQuorateMember(String command) throws StartException {
        Map<String, String> state;
        try {
            state = state(home);
        } catch (StartException e) {
            return false; // while it starts, it does not answer
        }
        if (isTrue(state, "alone") && !new JoinHome(home).hasCluster()) {
            throw StartException.environment(command + ": " + name
                    + " could not stay in the cluster, and goes on as before; " + home.resolve("log")
                    + " has the reason");
        }
        return !isTrue(state, "alone") && isTrue(state, "quorate");
    }

    private static void pause(String command) throws StartException {
        try {
            Thread.sleep(LOOK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartException.environment(command + ": interrupted; the node goes on");
        }
    }
}
