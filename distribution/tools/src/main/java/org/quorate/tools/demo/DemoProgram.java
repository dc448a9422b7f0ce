package org.quorate.tools.demo;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.quorate.cli.client.CommandClient;
import org.quorate.launcher.Mounts;
import org.quorate.launcher.StartException;

/** Starts, watches and stops the nodes of a demo. */
final class DemoProgram {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(90);

    /** Shorter, because the cluster file system also works without the mount. */
    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(30);

    private static final long POLL_MILLIS = 100;

    private final DemoCluster cluster;
    private final Path program;
    private final boolean mounts;
    private final boolean rest;
    private final DemoMetrics metrics;
    private final Optional<String> features;
    private final PrintStream out;
    private final Map<DemoNode, Process> children = new ConcurrentHashMap<>();
    private long startNanos = System.nanoTime();
    private volatile boolean stopping;

    private DemoProgram(
            DemoCluster cluster,
            Path program,
            boolean mounts,
            boolean rest,
            DemoMetrics metrics,
            Optional<String> features,
            PrintStream out) {
        this.metrics = metrics;
        this.features = features;
        this.cluster = cluster;
        this.program = program;
        this.mounts = mounts;
        this.rest = rest;
        this.out = out;
    }

    /** Runs {@code quorate demo} and returns the exit code. */
    static int run(Path distribution, DemoOptions options) throws StartException {
        try {
            if (options.stop()) {
                return stop(options.directory(), System.out);
            }
            boolean mounts = options.mount() && Mounts.possible();
            if (options.guests()) {
                GuestTour.check(options);
            }
            var cluster = DemoCluster.prepare(options);
            if (options.guests()) {
                GuestTour.createFiles(cluster);
            }
            var demo = new DemoProgram(
                    cluster,
                    distribution.resolve("bin/quorate"),
                    mounts,
                    options.rest(),
                    options.metrics() ? DemoMetrics.of(cluster) : DemoMetrics.NONE,
                    options.features(),
                    System.out);
            return demo.start(options.guests(), options.detach());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return StartException.ENVIRONMENT;
        }
    }

    private static int stop(Path directory, PrintStream out) throws StartException, InterruptedException {
        DemoCluster cluster = DemoCluster.found(directory);
        if (cluster.nodes().isEmpty()) {
            throw StartException.environment("there is no demo in " + directory + "; specify its directory with --dir");
        }
        long running = cluster.nodes().stream()
                .filter(node -> node.process().isPresent())
                .count();
        out.println(running == 0 ? "No node of " + directory + " was running." : "Stopping " + nodes(running) + " ...");
        List<String> problems = cluster.stop();
        problems.forEach(out::println);
        return problems.isEmpty() ? 0 : StartException.ENVIRONMENT;
    }

    private int start(boolean guests, boolean detach) throws StartException, InterruptedException {
        int count = cluster.nodes().size();
        out.println("Configuration: "
                + (cluster.fresh()
                        ? cluster.config() + " (each home has a copy as etc/corosync.conf)"
                        : cluster.nodes().getFirst().config() + " (unchanged)"));
        out.println("Addresses:     " + cluster.net());
        if (!mounts) {
            out.println(
                    "The cluster file system is not mounted (this requires root, /dev/fuse and no --no-mount); use 'quorate file list'.");
        }
        Thread stopper = new Thread(this::stopAll, "stop-demo");
        Runtime.getRuntime().addShutdownHook(stopper);
        for (DemoNode node : cluster.nodes()) {
            launch(node);
        }
        awaitJoined(count);
        Optional<DemoNode> host =
                guests ? Optional.of(new GuestTour(cluster, out, this::restart).run()) : Optional.empty();
        boolean mounted = awaitMounted();
        out.println();
        out.print(CommandClient.ask(cluster.nodes().getFirst().home(), "pvecm:status")
                .output());
        out.println();
        var hints = new DemoHints(cluster, program, mounts, rest, this::arguments, out);
        host.ifPresent(hints::printGuest);
        hints.print(mounted, detach);
        metrics.print(out);
        if (rest) {
            DemoApi.open(cluster).forEach(out::println);
        }
        if (detach) {
            Runtime.getRuntime().removeShutdownHook(stopper);
        } else {
            watch();
        }
        return 0;
    }

    private void launch(DemoNode node) throws StartException, InterruptedException {
        Mounts.unmount(node.mount());
        Process process = node.start(program, mounts, rest, arguments(node));
        children.put(node, process);
        out.println(node.name() + ": process " + process.pid() + ", home " + node.home());
    }

    /** Returns the additional arguments of {@code quorate node}. */
    private List<String> arguments(DemoNode node) {
        var arguments = new ArrayList<>(metrics.arguments(node));
        features.ifPresent(list -> arguments.addAll(List.of("--features", list)));
        return arguments;
    }

    private void restart(DemoNode node) throws StartException, InterruptedException {
        startNanos = System.nanoTime();
        launch(node);
        awaitJoined(cluster.nodes().size());
    }

    private void awaitJoined(int count) throws StartException, InterruptedException {
        var seen = new HashMap<DemoNode, String>();
        while (true) {
            boolean all = true;
            for (DemoNode node : cluster.nodes()) {
                failIfEnded(node);
                Optional<DemoState> state = DemoState.of(node);
                state.ifPresent(known -> report(seen, node, known));
                all &= state.filter(known -> known.joined(count)).isPresent();
            }
            if (all) {
                out.println("Joined and quorate: " + nodes(count) + " after " + elapsed() + ".");
                return;
            }
            if (System.nanoTime() - startNanos > JOIN_TIMEOUT.toNanos()) {
                throw StartException.environment("the nodes did not all join within " + JOIN_TIMEOUT.toSeconds()
                        + " s; see " + cluster.directory() + "/n*/log/quorate.log");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean awaitMounted() throws InterruptedException {
        long began = System.nanoTime();
        var missing = new ArrayList<>(mounts ? cluster.nodes() : List.<DemoNode>of());
        missing.removeIf(node -> Mounts.mounted(node.mount()));
        while (!missing.isEmpty() && System.nanoTime() - began < MOUNT_TIMEOUT.toNanos()) {
            Thread.sleep(POLL_MILLIS);
            missing.removeIf(node -> Mounts.mounted(node.mount()));
        }
        for (DemoNode node : missing) {
            out.println(
                    node.name() + ": the cluster file system is not mounted; see " + node.home() + "/log/quorate.log");
        }
        return mounts && missing.isEmpty();
    }

    private void report(Map<DemoNode, String> seen, DemoNode node, DemoState state) {
        String text = state.toString();
        if (!text.equals(seen.put(node, text))) {
            out.println(node.name() + ": " + text + " (" + elapsed() + ")");
        }
    }

    private void failIfEnded(DemoNode node) throws StartException {
        Process process = children.get(node);
        if (process != null && !process.isAlive()) {
            var lines = new ArrayList<>(List.of(node.name() + " exited with code " + process.exitValue()));
            lines.addAll(node.lastOutput());
            throw new StartException(StartException.ENVIRONMENT, lines);
        }
    }

    /** Waits until all nodes have exited or a signal arrives. */
    private void watch() throws InterruptedException {
        var running = new HashMap<>(children);
        while (!running.isEmpty()) {
            for (DemoNode node : cluster.nodes()) {
                Process process = running.get(node);
                if (process != null && process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    running.remove(node);
                    Mounts.unmount(node.mount());
                    if (!stopping) {
                        out.println(node.name() + " exited with code " + process.exitValue() + "; restart it with "
                                + new DemoHints(cluster, program, mounts, rest, this::arguments, out).start(node));
                    }
                }
            }
        }
    }

    /** Runs in the shutdown hook: after a signal, a failure, or the exit of the last node. */
    private void stopAll() {
        stopping = true;
        try {
            out.println("Stopping all nodes ...");
            for (Process process : children.values()) {
                process.destroy(); // Includes nodes that have not written a PID file yet.
            }
            cluster.stop().forEach(out::println);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static String nodes(long count) {
        return count == 1 ? "1 node" : count + " nodes";
    }

    private String elapsed() {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - startNanos) / 1e9);
    }
}
