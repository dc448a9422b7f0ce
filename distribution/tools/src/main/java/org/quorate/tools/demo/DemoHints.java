package org.quorate.tools.demo;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Prints example commands for a running demo. */
final class DemoHints {
    private final DemoCluster cluster;
    private final String program;
    private final boolean mounts;
    private final boolean rest;
    private final Function<DemoNode, List<String>> arguments;
    private final PrintStream out;

    /**
     * Creates the hints for one demo.
     *
     * @param script the path of {@code bin/quorate}, used unless {@code QUORATE_PROGRAM} is set
     * @param mounts whether nodes are started with {@code --mount}
     * @param rest whether nodes are started with {@code --rest}
     */
    DemoHints(
            DemoCluster cluster,
            Path script,
            boolean mounts,
            boolean rest,
            Function<DemoNode, List<String>> arguments,
            PrintStream out) {
        this.arguments = arguments;
        this.cluster = cluster;
        this.program = Optional.ofNullable(System.getenv("QUORATE_PROGRAM")).orElse(script.toString());
        this.mounts = mounts;
        this.rest = rest;
        this.out = out;
    }

    /** Returns the command that starts a node manually. */
    String start(DemoNode node) {
        var argv = new ArrayList<>(node.command(program, mounts, rest));
        argv.addAll(arguments.apply(node));
        return String.join(" ", argv);
    }

    void printGuest(DemoNode host) {
        out.println("Watch the VM count (Ctrl+O leaves), or migrate it:");
        out.println("  " + program + " qm --home " + host.home() + " terminal 100");
        out.println("  " + program + " qm --home " + host.home() + " migrate 100 n2 --online");
    }

    void print(boolean mounted, boolean detached) {
        List<DemoNode> nodes = cluster.nodes();
        DemoNode first = nodes.getFirst();
        DemoNode last = nodes.getLast();
        if (mounted) {
            out.println("Each node has mounted the cluster file system; a write on one node appears on all:");
            nodes.forEach(node -> out.println("  " + node.mount()));
            out.println("  echo hello > " + first.mount() + "/hello; cat " + last.mount() + "/hello");
        }
        out.println("Open the shell of a node ('help' lists its commands):");
        out.println("  " + program + " shell --home " + first.home());
        out.println("Show the quorum status:");
        out.println("  " + program + " pvecm --home " + first.home() + " status");
        if (nodes.size() > 1) {
            out.println("Kill a node, check the status, then restart the node:");
            out.println("  kill -9 $(cat " + last.home() + "/run/quorate.pid)");
            out.println("  " + program + " pvecm --home " + first.home() + " status");
            out.println("  " + start(last));
        }
        out.println(
                detached
                        ? "Stop all nodes:\n  " + program + " demo --stop --dir " + cluster.directory()
                        : "Ctrl-C stops all nodes.");
    }
}
