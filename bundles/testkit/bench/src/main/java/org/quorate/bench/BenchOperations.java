package org.quorate.bench;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.group.ProcessGroups;
import org.quorate.node.demand.Demands;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/**
 * The {@code bench:*} commands. Run those that take a group on all participating nodes at about the same time.
 */
@Component
public final class BenchOperations implements OperationProvider {
    private static final int MAX_MESSAGES = 10_000_000;
    private static final int START_TIMEOUT_SECONDS = 30;

    /** The counter name in corosync's {@code stats.srp}. */
    private static final String TOKENS = "orf_token_rx";

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public BenchOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    /** Starts this lazy bundle on a separate thread, because Gogo would mix whatever bundle listeners print into the command's output. */
    @Activate
    void activate(BundleContext context) throws InterruptedException, ExecutionException, TimeoutException {
        var task = new FutureTask<>(() -> {
            context.getBundle().start(Bundle.START_TRANSIENT);
            return true;
        });
        Thread.ofPlatform()
                .name("quorate-bench-start")
                .inheritInheritableThreadLocals(false)
                .start(Supervised.logged(task));
        task.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Operation(
            "Measure message throughput; run it on every participating node.\nA sender is as fast as flow control allows.")
    @Command(value = "bench throughput {group} {members} {size} {seconds} {send}", view = "line")
    @ReadOnly
    public BenchResult throughput(
            @Field("warm-up time in seconds") @Alias("w") @Default("1") int warm,
            @Field("group name; identical on all nodes and unique to this run") @Lenient String group,
            @Field(value = "number of participating nodes, including listeners", least = 1) int members,
            @Field("message size in bytes") @Name("size") int sizeBytes,
            @Field(value = "measurement time in seconds", least = 1) int seconds,
            @Field("true to send, false to listen") Boolean send)
            throws BenchException, InterruptedException {
        try (var benchGroup = new BenchGroup(groups(), group, members, () -> {})) {
            var known = required(ClusterRing.class, "ring service");
            return new ThroughputRun(benchGroup, sizeBytes, send, () -> tokens(known))
                    .run(Duration.ofSeconds(warm), Duration.ofSeconds(seconds));
        }
    }

    @Operation("Measure the latency from send to self-delivery, with one message outstanding.")
    @Command(value = "bench latency {group} {members} {size} {count} {pause}", view = "line")
    @ReadOnly
    public BenchResult latency(
            @Field("warm-up time in seconds") @Alias("w") @Default("1") int warm,
            @Field("group name; identical on all nodes and unique to this run") @Lenient String group,
            @Field(value = "number of participating nodes, including listeners", least = 1) int members,
            @Field("message size in bytes") @Name("size") int sizeBytes,
            @Field(value = "number of messages", least = 1, most = MAX_MESSAGES) int count,
            @Field("microseconds between a delivery and the next message") @Name("pause") int pauseMicros)
            throws BenchException, InterruptedException {
        try (var run = new LatencyRun(groups(), group, members, sizeBytes, pauseMicros)) {
            return run.run(Duration.ofSeconds(warm), count);
        }
    }

    @Operation("Join a latency run as a receiver until all senders have finished.")
    @Command(value = "bench listen {group} {members} {seconds}", view = "line")
    @ReadOnly
    public BenchResult listen(
            @Field("group name; identical on all nodes and unique to this run") @Lenient String group,
            @Field(value = "number of participating nodes, including listeners", least = 1) int members,
            @Field("timeout in seconds") int seconds)
            throws BenchException, InterruptedException {
        try (var benchGroup = new BenchGroup(groups(), group, members, () -> {})) {
            benchGroup.awaitComplete();
            benchGroup.end(Duration.ofSeconds(seconds));
            return new BenchResult.Received(benchGroup.node(), benchGroup.messages());
        }
    }

    @Operation("Wait until the ring has the given number of members, polling every millisecond.")
    @Command(value = "bench await {members} {seconds}", view = "line")
    @ReadOnly
    public BenchResult await(@Field("number of members") int members, @Field("timeout in seconds") int seconds)
            throws BenchException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (true) {
            RingStatus status = required(ClusterRing.class, "ring service").status();
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            if (status.members().size() == members) {
                return new BenchResult.Ring(status.ring().toString(), status.members(), waitedMillis);
            }
            if (waitedMillis > TimeUnit.SECONDS.toMillis(seconds)) {
                throw new BenchException("the ring has " + status.members().size() + " members after " + seconds
                        + " s, not " + members + "; see ring:status and the log");
            }
            Thread.sleep(1);
        }
    }

    @Operation("Measure concurrent writes to the cluster file system without its mount, then delete the files.")
    @Command(value = "bench tree {clients} {size} {seconds} {create}", view = "line")
    public BenchResult tree(
            @Field("warm-up time in seconds") @Alias("w") @Default("1") int warm,
            @Field(value = "number of concurrent clients, each with one write outstanding", least = 1) int clients,
            @Field("file size in bytes") @Name("size") int sizeBytes,
            @Field(value = "measurement time in seconds", least = 1) int seconds,
            @Field("true to create new files, false to overwrite one file per client") Boolean create)
            throws BenchException, InterruptedException {
        try (var pauses = new GcPauses()) {
            long[] nanos = new TreeRun(required(ClusterTree.class, "cluster file system"), sizeBytes, create)
                    .run(clients, Duration.ofSeconds(warm), Duration.ofSeconds(seconds));
            return new BenchResult.Tree(clients, sizeBytes, create, seconds, Quantiles.of(nanos), pauses.millis());
        }
    }

    @Operation("Create a directory with files of random content in the cluster file system, and keep them.")
    @Command(value = "bench fill {directory} {files} {size}", view = "line")
    public BenchResult fill(
            @Field("directory; it must not exist") @Lenient String directory,
            @Field(value = "number of files", least = 1) int files,
            @Field(value = "file size in bytes", least = 1) @Name("size") int sizeBytes)
            throws BenchException, InterruptedException {
        var known = required(ClusterTree.class, "cluster file system");
        if (sizeBytes > known.maxFileBytes()) {
            throw new BenchException("SIZE: found " + sizeBytes + ", must be at most " + known.maxFileBytes());
        }
        TreeFill.run(known, directory, files, sizeBytes);
        var status = known.status();
        return new BenchResult.Filled(status.entries(), status.bytes());
    }

    @Operation("Record the garbage collection pauses of this node while the load comes from elsewhere.")
    @Command(value = "bench pauses {seconds}", view = "line")
    @ReadOnly
    public BenchResult pauses(@Field(value = "measurement time in seconds", least = 1) int seconds)
            throws InterruptedException {
        try (var pauses = new GcPauses()) {
            Thread.sleep(Duration.ofSeconds(seconds));
            return new BenchResult.Pauses(pauses.millis());
        }
    }

    private static long tokens(ClusterRing ring) {
        return ring.status().counters().getOrDefault(TOKENS, 0L);
    }

    private ProcessGroups groups() throws BenchException {
        return required(ProcessGroups.class, "process group service");
    }

    private <T> T required(Class<T> type, String what) throws BenchException {
        return demands.find(type)
                .orElseThrow(() -> new BenchException(
                        "the " + what + " is not available on this node; check bundle:list and the log"));
    }

    static ProgramResult line(BenchResult result) {
        return ProgramResult.of(ProgramResult.OK, result.line() + "\n", result);
    }
}
