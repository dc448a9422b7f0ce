package org.quorate.bench;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.group.ProcessGroups;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.spi.command.Audited;
import org.quorate.tree.ClusterTree;

/**
 * The {@code bench:*} commands. Run those that take a group on all participating nodes at about the same time.
 */
@Component(service = BenchCommands.class)
@GogoCommand(
        scope = "bench",
        function = {"throughput", "latency", "listen", "await", "tree", "fill", "pauses"})
public final class BenchCommands {
    private static final int MAX_MESSAGES = 10_000_000;

    /** The counter name in corosync's {@code stats.srp}. */
    private static final String TOKENS = "orf_token_rx";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ProcessGroups groups;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterRing ring;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    /** Runs when a command is first used. */
    @Activate
    void activate(BundleContext context) throws InterruptedException, ExecutionException, TimeoutException {
        BenchActivator.startOnDemand(context.getBundle());
    }

    /** Sends as fast as flow control allows, or only receives. */
    @Descriptor("Measures message throughput; run it on every participating node")
    public BenchResult throughput(
            @Descriptor("warm-up time in seconds")
                    @Parameter(
                            names = {"-w", "--warm"},
                            absentValue = "1")
                    int warmSeconds,
            @Descriptor("group name; identical on all nodes and unique to this run") String group,
            @Descriptor("number of participating nodes") int members,
            @Descriptor("message size in bytes") int sizeBytes,
            @Descriptor("measurement time in seconds") int seconds,
            @Descriptor("true to send, false to listen") boolean send)
            throws BenchException, InterruptedException {
        positive("MEMBERS", members);
        positive("SECONDS", seconds);
        try (var benchGroup = new BenchGroup(groups(), group, members, () -> {})) {
            var known = required(ring, "ring service");
            return new ThroughputRun(benchGroup, sizeBytes, send, () -> tokens(known))
                    .run(Duration.ofSeconds(warmSeconds), Duration.ofSeconds(seconds));
        }
    }

    /** Measures latency with one message outstanding. */
    @Descriptor("Measures the latency from send to self-delivery, with one message outstanding")
    public BenchResult latency(
            @Descriptor("warm-up time in seconds")
                    @Parameter(
                            names = {"-w", "--warm"},
                            absentValue = "1")
                    int warmSeconds,
            @Descriptor("group name; identical on all nodes and unique to this run") String group,
            @Descriptor("number of participating nodes, including listeners") int members,
            @Descriptor("message size in bytes") int sizeBytes,
            @Descriptor("number of messages") int count,
            @Descriptor("microseconds between a delivery and the next message") int pauseMicros)
            throws BenchException, InterruptedException {
        positive("MEMBERS", members);
        positive("COUNT", count);
        if (count > MAX_MESSAGES) {
            throw new BenchException("COUNT: found " + count + ", must be at most " + MAX_MESSAGES);
        }
        try (var run = new LatencyRun(groups(), group, members, sizeBytes, pauseMicros)) {
            return run.run(Duration.ofSeconds(warmSeconds), count);
        }
    }

    /** Takes part in a {@code latency} run as a receiver. */
    @Descriptor("Joins a run as a receiver until all senders have finished")
    public BenchResult listen(
            @Descriptor("group name") String group,
            @Descriptor("number of participating nodes") int members,
            @Descriptor("timeout in seconds") int seconds)
            throws BenchException, InterruptedException {
        positive("MEMBERS", members);
        try (var benchGroup = new BenchGroup(groups(), group, members, () -> {})) {
            benchGroup.awaitComplete();
            benchGroup.end(Duration.ofSeconds(seconds));
            return new BenchResult.Received(benchGroup.node(), benchGroup.messages());
        }
    }

    /** Polls the ring every millisecond. */
    @Descriptor("Waits until the ring has the given number of members")
    public BenchResult await(
            @Descriptor("number of members") int members, @Descriptor("timeout in seconds") int seconds)
            throws BenchException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (true) {
            RingStatus status = required(ring, "ring service").status();
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            if (status.members().size() == members) {
                return new BenchResult.Ring(status.ring().toString(), status.members(), waitedMillis);
            }
            if (waitedMillis > TimeUnit.SECONDS.toMillis(seconds)) {
                throw new BenchException("the ring has " + status.members().size() + " members after " + seconds
                        + " s, not " + members + "; see 'quorate ring status' and the log");
            }
            Thread.sleep(1);
        }
    }

    /** Measures the file system service without the overhead of the mount. */
    @Descriptor("Measures cluster file system writes by concurrent clients in this node, then deletes the files")
    @Audited
    public BenchResult tree(
            @Descriptor("warm-up time in seconds")
                    @Parameter(
                            names = {"-w", "--warm"},
                            absentValue = "1")
                    int warmSeconds,
            @Descriptor("number of concurrent clients, each with one write outstanding") int clients,
            @Descriptor("file size in bytes") int sizeBytes,
            @Descriptor("measurement time in seconds") int seconds,
            @Descriptor("true to create new files, false to overwrite one file per client") boolean create)
            throws BenchException, InterruptedException {
        positive("CLIENTS", clients);
        positive("SECONDS", seconds);
        try (var pauses = new GcPauses()) {
            long[] nanos = new TreeRun(required(tree, "cluster file system"), sizeBytes, create)
                    .run(clients, Duration.ofSeconds(warmSeconds), Duration.ofSeconds(seconds));
            return new BenchResult.Tree(clients, sizeBytes, create, seconds, Quantiles.of(nanos), pauses.millis());
        }
    }

    /** Creates files for a measurement that needs a large file system. */
    @Descriptor("Creates a directory with files of random content in the cluster file system, and keeps them")
    @Audited
    public BenchResult fill(
            @Descriptor("directory; it must not exist") String directory,
            @Descriptor("number of files") int files,
            @Descriptor("file size in bytes") int sizeBytes)
            throws BenchException, InterruptedException {
        positive("FILES", files);
        positive("SIZE", sizeBytes);
        var known = required(tree, "cluster file system");
        if (sizeBytes > known.maxFileBytes()) {
            throw new BenchException("SIZE: found " + sizeBytes + ", must be at most " + known.maxFileBytes());
        }
        TreeFill.run(known, directory, files, sizeBytes);
        var status = known.status();
        return new BenchResult.Filled(status.entries(), status.bytes());
    }

    /** Observes this node while the load comes from elsewhere. */
    @Descriptor("Records the garbage collection pauses of this node")
    public BenchResult pauses(@Descriptor("measurement time in seconds") int seconds)
            throws BenchException, InterruptedException {
        positive("SECONDS", seconds);
        try (var pauses = new GcPauses()) {
            Thread.sleep(Duration.ofSeconds(seconds));
            return new BenchResult.Pauses(pauses.millis());
        }
    }

    private static long tokens(ClusterRing ring) {
        return ring.status().counters().getOrDefault(TOKENS, 0L);
    }

    private ProcessGroups groups() throws BenchException {
        return required(groups, "process group service");
    }

    private static <T> T required(@Nullable T service, String what) throws BenchException {
        if (service == null) {
            throw new BenchException(
                    "the " + what + " is not available on this node; check 'quorate bundle list' and the log");
        }
        return service;
    }

    private static void positive(String name, int number) throws BenchException {
        if (number < 1) {
            throw new BenchException(name + ": found " + number + ", must be at least 1");
        }
    }
}
