package org.quorate.provisioning.operation;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.JoinTransaction;

/** A running node that has no cluster, and restarts as a member of one.
 *
 * @param name its current name, which it keeps */
record StandaloneNode(LocalNode node, long pid, String name) {
    /** The time allowed to restart, find the other nodes and synchronize. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final long POLL_MILLIS = 200;

    /** Returns the running node, or empty if it is stopped.
     *
     * @throws ProvisioningException if it belongs to a cluster, or was started with {@code --local} */
    static Optional<StandaloneNode> find(LocalNode node, String command, Optional<String> requestedName)
            throws ProvisioningException {
        if (!node.isRunning()) {
            return Optional.empty();
        }
        var state = state(node);
        var name = state.getOrDefault("name", "");
        if (!isTrue(state, "alone")) {
            throw ProvisioningException.environment(command + ": the node that runs in " + node.home()
                    + " already belongs to a cluster, or was started with --local; run 'pvecm leave' or stop it first");
        }
        var given = requestedName.orElse(name);
        if (!given.equals(name)) {
            throw ProvisioningException.usage(
                    command + ": --name: found " + given + ", but the node that runs here was started as " + name);
        }
        return Optional.of(new StandaloneNode(node, Long.parseLong(state.getOrDefault("pid", "0")), name));
    }

    /** Returns the name of a running node, which may be a member. */
    static String nameOf(LocalNode node) throws ProvisioningException {
        return state(node).getOrDefault("name", "");
    }

    private static Map<String, String> state(LocalNode node) throws ProvisioningException {
        return node.execute("node:state")
                .output()
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static boolean isTrue(Map<String, String> state, String key) {
        return "yes".equals(state.get(key));
    }

    /** Restarts the node with the files in its home, and returns when it is quorate. */
    void restartAsMember(String command) throws ProvisioningException {
        node.execute("node:restart");
        long start = System.nanoTime();
        while (!isQuorateMember(command)) {
            if (ProcessHandle.of(pid).isEmpty()) {
                throw ProvisioningException.environment(
                        command + ": the node has exited; see " + node.home().resolve("log"));
            }
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw ProvisioningException.environment(
                        command + ": " + name + " is a cluster member, but is not quorate after " + TIMEOUT.toSeconds()
                                + " s; run 'pvecm explain' for the reason");
            }
            pause(command);
        }
    }

    /** Returns whether the REST API, through which other nodes join, is available. */
    boolean hasApi() throws ProvisioningException {
        return node.execute("rest:port").exitCode() == 0;
    }

    /** Waits for the REST API, which starts last, and returns whether it is available. */
    boolean awaitApi(String command) throws ProvisioningException {
        long start = System.nanoTime();
        while (!hasApi()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                return false;
            }
            pause(command);
        }
        return true;
    }

    /** Returns whether a node runs in a home without a cluster, and its cluster file system is ready. */
    static boolean isStandalone(LocalNode node) {
        try {
            var state = state(node);
            return isTrue(state, "alone") && "synced".equals(state.get("tree"));
        } catch (ProvisioningException e) {
            return false; // it does not respond while it restarts
        }
    }

    /** Restarts a node whose cluster files are to be removed, and returns its name once it runs as a standalone node. */
    static String restartStandalone(LocalNode node, String command) throws ProvisioningException {
        var pid = Long.parseLong(state(node).getOrDefault("pid", "0"));
        node.execute("node:restart");
        long start = System.nanoTime();
        while (!isStandalone(node)) {
            if (ProcessHandle.of(pid).isEmpty() || System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw ProvisioningException.environment(
                        command + ": the node has not come back as a standalone node; see "
                                + node.home().resolve("log") + ", then run '" + command + "' again");
            }
            pause(command);
        }
        return state(node).getOrDefault("name", "");
    }

    private boolean isQuorateMember(String command) throws ProvisioningException {
        Map<String, String> state;
        try {
            state = state(node);
        } catch (ProvisioningException e) {
            return false; // it does not respond while it starts
        }
        if (isTrue(state, "alone") && !new JoinTransaction(node.home()).hasCluster()) {
            throw ProvisioningException.environment(
                    command + ": " + name + " could not stay in the cluster and is standalone again; see "
                            + node.home().resolve("log"));
        }
        return !isTrue(state, "alone") && isTrue(state, "quorate");
    }

    private static void pause(String command) throws ProvisioningException {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProvisioningException.environment(command + ": interrupted; the node keeps running");
        }
    }
}
