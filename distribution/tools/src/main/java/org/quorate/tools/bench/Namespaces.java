package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * The namespaces that {@code cluster.sh} creates. Each node has its own network, host name and mounts. Files outside
 * {@code /etc}, {@code /run} and {@code /var/lib} are shared. State and device names are unique to the run.
 */
final class Namespaces {
    /** The host number offset for link 1; greater than any node number. */
    private static final int SECOND = 100;

    private final Path scripts;
    private final Path state;
    private final String prefix = "qb" + Long.toString(ProcessHandle.current().pid(), Character.MAX_RADIX);
    private final String net = Optional.ofNullable(System.getenv("CLBENCH_NET")).orElse("10.77.0");
    private boolean begun;

    Namespaces(Path scripts, Path state) {
        this.scripts = scripts;
        this.state = state;
    }

    String address(int node) {
        return net + "." + node;
    }

    /** Returns the scripts' state directory for a node. */
    Path directory(int node) {
        return state.resolve("node" + node);
    }

    /** Returns the {@code corosync.conf} that the script wrote for a node. */
    Path configuration(int node) {
        return directory(node).resolve("etc-corosync/corosync.conf");
    }

    /** Returns the address on link 1. Both links share an interface, so faults select packets by address. */
    String secondAddress(int node) {
        return net + "." + (SECOND + node);
    }

    /**
     * Adds the addresses of link 1. Also disables segmentation offload, so that length rules see individual packets.
     */
    void addSecond(List<Integer> nodes) throws StartException, InterruptedException {
        for (int node : nodes) {
            inside(node, "ip", "addr", "add", secondAddress(node) + "/24", "dev", "eth0");
            inside(node, "ip", "link", "set", "dev", "eth0", "gso_max_segs", "1");
        }
    }

    /** Drops inbound packets that match an nftables rule, until {@link #heal}. */
    void drop(int node, String rule) throws StartException, InterruptedException {
        inside(node, "nft", "add table inet failover");
        inside(node, "nft", "add chain inet failover i { type filter hook input priority 0; policy accept; }");
        inside(node, "nft", "add rule inet failover i " + rule + " drop");
    }

    /** Removes the rules of {@link #drop}. */
    void heal(int node) throws StartException, InterruptedException {
        inside(node, "nft", "add table inet failover");
        inside(node, "nft", "delete table inet failover");
    }

    /** Drops all IP packets from and to a node, so that the other nodes receive neither replies nor ICMP errors. */
    void disconnect(int node) throws StartException, InterruptedException {
        checked("cut", node);
    }

    /** Reverts {@link #disconnect}, if the node is disconnected. */
    void reconnect(int node) throws StartException, InterruptedException {
        inside(node, "nft", "add table inet cut");
        checked("heal", node);
    }

    private void checked(String action, int node) throws StartException, InterruptedException {
        var reply = script(action, Integer.toString(node));
        if (reply.exitCode() != 0) {
            throw StartException.environment("cluster.sh " + action + ": "
                    + reply.text().lines().findFirst().orElse("failed")
                    + "; check that the package nftables is installed");
        }
    }

    /** Returns a node's root directory as seen from this process. */
    Path root(int node) throws StartException {
        Path holder = directory(node).resolve("holder.pid");
        try {
            return Path.of("/proc", Files.readString(holder).strip(), "root");
        } catch (IOException e) {
            throw StartException.environment(holder + ": " + IoErrors.describe(e));
        }
    }

    private void inside(int node, String... command) throws StartException, InterruptedException {
        var argv = new ArrayList<>(List.of("exec", Integer.toString(node)));
        argv.addAll(List.of(command));
        var reply = script(argv.toArray(String[]::new));
        if (reply.exitCode() != 0) {
            throw StartException.environment(String.join(" ", command) + ": "
                    + reply.text().lines().findFirst().orElse("failed")
                    + "; check that the packages iproute2 and nftables are installed");
        }
    }

    /** Returns the command that runs {@code cluster.sh}. */
    List<String> argv(String... arguments) {
        return scriptArgv("cluster.sh", arguments);
    }

    /** Returns the command that runs a peer script for these namespaces. */
    List<String> scriptArgv(String script, String... arguments) {
        var argv = new ArrayList<>(List.of(
                "env",
                "CLBENCH=" + state,
                "CLBENCH_PFX=" + prefix,
                "CLBENCH_NET=" + net,
                "bash",
                scripts.resolve(script).toString()));
        argv.addAll(List.of(arguments));
        return argv;
    }

    /**
     * Creates the namespaces. The script is not tracked as a child, because an interrupted setup cannot be cleaned up.
     */
    synchronized void up(List<Integer> nodes) throws StartException, InterruptedException {
        begun = true;
        var reply = script("up", Integer.toString(nodes.size()));
        for (int node : nodes) {
            if (reply.exitCode() != 0
                    || script("exec", Integer.toString(node), "true").exitCode() != 0) {
                throw StartException.environment("cannot create network namespaces: "
                        + reply.text().lines().findFirst().orElse(scripts + "/cluster.sh up failed")
                        + "; the peer requires root, veth and bridge support");
            }
        }
    }

    /** Removes the namespaces, after any running {@link #up} has finished. */
    synchronized void down() throws InterruptedException {
        if (begun) {
            begun = false;
            try {
                script("down");
            } catch (StartException e) {
                System.err.println("quorate: " + e.getMessage());
            }
        }
    }

    /** Drops a percentage of inbound packets at random on every node; 0 disables the loss. */
    void lose(int percent) throws StartException, InterruptedException {
        var reply = script("loss", Integer.toString(percent));
        if (percent > 0 && reply.exitCode() != 0) {
            throw StartException.environment("cannot inject packet loss: "
                    + reply.text().lines().findFirst().orElse(scripts + "/cluster.sh loss failed")
                    + "; check that the package nftables is installed");
        }
    }

    private ChildProcesses.Output script(String... arguments) throws StartException, InterruptedException {
        try {
            Process process = ChildProcesses.builder(argv(arguments))
                    .redirectErrorStream(true)
                    .start();
            try (var output = process.getInputStream()) {
                String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
                return new ChildProcesses.Output(process.waitFor(), text);
            }
        } catch (IOException e) {
            throw StartException.environment(scripts + "/cluster.sh: " + IoErrors.describe(e));
        }
    }
}
