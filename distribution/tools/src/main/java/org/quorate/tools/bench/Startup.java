package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/** Starts nodes and waits until they are writable, in the same way for both systems. */
record Startup(BenchOptions options, BenchCluster cluster) {
    /**
     * The times of a start, each until the last node.
     *
     * @param beganNanos when the processes were started
     * @param ringSeconds until a node has logged a ring of all nodes
     * @param writableSeconds until it has also written a file in such a ring, if it has a mount
     */
    record Times(long beganNanos, double ringSeconds, double writableSeconds) {}

    /** Returns the polling interval, which grows so that the total polling load does not. */
    static int pollMillis(BenchOptions options) {
        return Math.max(QuorateNodes.POLL_MILLIS, 5 * options.nodes());
    }

    /** Configures all nodes and starts them at once. */
    Times all() throws StartException, InterruptedException {
        cluster.configure();
        long beganNanos = System.nanoTime();
        long ringNanos = Parallel.on(options.numbers(), this::one).stream()
                .max(Long::compare)
                .orElseThrow();
        return new Times(beganNanos, (ringNanos - beganNanos) / 1e9, (System.nanoTime() - beganNanos) / 1e9);
    }

    /** Starts a node, waits until it is writable, and returns the {@link System#nanoTime} of its first full ring. */
    long one(int node) throws StartException, InterruptedException {
        cluster.launch(node);
        RingLog rings = cluster.rings(node);
        await("n" + node + " has a ring", () -> rings.members() > 0);
        Parallel.within(options.timeout(), node, cluster::mount); // Starts the peer's file system.
        awaitMembers(node, options.nodes());
        long ringNanos = System.nanoTime();
        if (cluster.hasMounts()) {
            await("n" + node + " is mounted", () -> cluster.mount(node).isPresent());
            await(
                    "n" + node + " is writable in a full ring",
                    () -> rings.members() == options.nodes()
                            && Parallel.within(options.timeout(), node, this::writes)
                            && rings.members() == options.nodes());
        }
        return ringNanos;
    }

    /** Waits until the latest ring of a node has this size. */
    void awaitMembers(int node, int members) throws StartException, InterruptedException {
        await(
                "n" + node + " is in a ring of " + members,
                () -> cluster.rings(node).members() == members);
    }

    private boolean writes(int node) throws StartException {
        Optional<Path> mount = cluster.mount(node);
        try {
            if (mount.isPresent()) {
                Files.write(mount.get().resolve(FilesPart.DIRECTORY + "start" + node), new byte[Operation.SMALL_BYTES]);
            }
            return mount.isPresent();
        } catch (IOException _) {
            return false; // Not yet quorate or synchronized.
        }
    }

    private void await(String what, Poll.Condition condition) throws StartException, InterruptedException {
        Poll.until(what, Duration.ofMillis(pollMillis(options)), options.timeout(), () -> {
            cluster.checkAlive();
            return condition.holds();
        });
    }
}
