package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.PartRunner.Step;
import org.quorate.tools.demo.DemoNode;

/** Measures one cluster with a few guests, and then with thousands. Serves one repetition. */
final class GuestsPart implements PartRunner.Lifecycle<QuorateNodes> {
    private static final int WARM_UPS = 10;
    private static final int SAMPLES = 5;

    /** Covers the periodic work of a node, most of which is due every 10 or 60 seconds. */
    private static final Duration REST = Duration.ofMinutes(1);

    private static final Duration HA_POLL = Duration.ofSeconds(2);
    private static final Duration HA_TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern STOPPED = Pattern.compile("(?m)^\\s*vm:[0-9]+ +stopped +n[0-9]+");

    private final BenchOptions options;
    private final Supplier<QuorateNodes> clusters;
    private final Pve2Load pve2;
    private final Measurements measurements;
    private final PrintStream progress;
    private int nextSpareId = 100_000;

    GuestsPart(
            BenchOptions options,
            Supplier<QuorateNodes> clusters,
            Pve2Load pve2,
            Measurements measurements,
            PrintStream progress) {
        this.options = options;
        this.clusters = clusters;
        this.pve2 = pve2;
        this.measurements = measurements;
        this.progress = progress;
    }

    /** Returns one step, because each measurement needs the guests that the previous ones have left. */
    List<Step<QuorateNodes>> steps() {
        return List.of(new Step<>("measurement", this::measure));
    }

    @Override
    public QuorateNodes create() {
        return clusters.get();
    }

    @Override
    public void start(QuorateNodes cluster) throws StartException, InterruptedException {
        if (!cluster.hasMounts()) {
            throw StartException.environment("mounting the file system requires root and /dev/fuse");
        }
        cluster.enableRest();
        new Startup(options, cluster).all();
    }

    @Override
    public void stop(QuorateNodes cluster) throws InterruptedException {
        cluster.stop();
    }

    private void measure(QuorateNodes cluster) throws StartException, InterruptedException {
        var site = new GuestSite(
                cluster.tree(1).orElseThrow(),
                cluster.directory().resolve("storage").toAbsolutePath(),
                options.nodes());
        try (var api = new RestClient(cluster, site.mount())) {
            grow(cluster, site, 0, GuestMetrics.FEW);
            operations(cluster, site, api, GuestMetrics.FEW);
            report(GuestMetrics.CPU_WITH_FEW, rest(cluster));
            grow(cluster, site, GuestMetrics.FEW, options.guests());
            report(GuestMetrics.STALLS, stalls(cluster));
            for (var list : GuestMetrics.LISTS) {
                report(GuestMetrics.list(list, options.guests()), median(_ -> list.text(), list.tenant(), api));
            }
            operations(cluster, site, api, options.guests());
        }
        report(GuestMetrics.CPU, rest(cluster));
        report(
                GuestMetrics.MEMORY,
                cluster.memory().stream().mapToDouble(Memory::now).max().orElseThrow());
        restart(cluster, site);
        socket(cluster);
    }

    /** Adds guests, and waits until HA manages its share of them. */
    private void grow(QuorateNodes cluster, GuestSite site, int from, int to)
            throws StartException, InterruptedException {
        progress.println("guests: writing " + to + " guests");
        int resources = site.configure(to); // first, so that HA has all its resources during the writes
        site.addGuests(GuestSite.FIRST_ID + from, to - from);
        Poll.until(
                "HA manages " + resources + " guests",
                HA_POLL,
                HA_TIMEOUT,
                () -> STOPPED.matcher(cluster.shell(1, "ha:status")).results().count() == resources
                        && count(site.mount().resolve("ha/claims")) >= resources);
        cluster.awaitQuiet();
    }

    private static long count(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.count();
        } catch (IOException _) {
            return 0; // HA has not created it yet
        }
    }

    private long stalls(QuorateNodes cluster) throws StartException {
        long stalls = 0;
        for (int node : options.numbers()) {
            var log = new DemoNode(cluster.directory(), node).home().resolve(QuorateNodes.LOG);
            try (var lines = Files.lines(log)) {
                stalls += lines.filter(line -> line.contains(" is stalled; ")).count();
            } catch (IOException e) {
                throw StartException.environment(log + ": " + IoErrors.describe(e));
            }
        }
        return stalls;
    }

    /** Each request concerns another guest, which is created for it and destroyed by the last operation. */
    private void operations(QuorateNodes cluster, GuestSite site, RestClient api, int guests)
            throws StartException, InterruptedException {
        int first = nextSpareId;
        while (nextSpareId < first + WARM_UPS + SAMPLES) {
            site.addGuest(nextSpareId++, 1);
        }
        cluster.awaitQuiet();
        for (var operation : GuestMetrics.OPERATIONS) {
            report(
                    GuestMetrics.operation(operation, guests),
                    median(run -> operation.text().formatted(first + run), operation.tenant(), api));
        }
    }

    /** Returns the median time of a request in milliseconds, after a warm-up. */
    private static double median(IntFunction<String> request, boolean tenant, RestClient api)
            throws StartException, InterruptedException {
        var millis = new ArrayList<Double>();
        for (int run = 0; run < WARM_UPS + SAMPLES; run++) {
            long beganNanos = System.nanoTime();
            api.call(request.apply(run), tenant);
            millis.add((System.nanoTime() - beganNanos) / 1e6);
        }
        return Statistics.median(millis.subList(WARM_UPS, millis.size())).orElseThrow();
    }

    private double rest(QuorateNodes cluster) throws StartException, InterruptedException {
        cluster.awaitQuiet();
        long beganNanos = System.nanoTime();
        var before = cluster.cpu();
        Thread.sleep(REST);
        return IdlePart.percentPerNode(
                cluster.cpu().minus(before), Duration.ofNanos(System.nanoTime() - beganNanos), options.nodes());
    }

    private void restart(QuorateNodes cluster, GuestSite site) throws StartException, InterruptedException {
        var startup = new Startup(options, cluster);
        cluster.terminate(1, options.timeout());
        startup.awaitMembers(2, options.nodes() - 1);
        long beganNanos = System.nanoTime();
        startup.one(1);
        report(GuestMetrics.RESTART, (System.nanoTime() - beganNanos) / 1e9);
        try (var api = new RestClient(cluster, site.mount())) {
            api.call(GuestMetrics.LISTS.getFirst().text(), false);
        }
        report(GuestMetrics.RESTART_LIST, (System.nanoTime() - beganNanos) / 1e9);
    }

    private void socket(QuorateNodes cluster) throws StartException, InterruptedException {
        var obstacle = pve2.obstacle();
        if (obstacle.isPresent()) {
            measurements.note(GuestMetrics.PVE2, obstacle.get());
            return;
        }
        var results = pve2.run(cluster, options.seconds());
        for (var metric : GuestMetrics.SOCKET.entrySet()) {
            report(metric.getValue(), results.number(metric.getKey()));
        }
    }

    private void report(Metric metric, double value) {
        measurements.add(Series.QUORATE, metric.id(), value);
        progress.printf("guests: %s: %." + metric.digits() + "f %s%n", metric.text(), value, metric.unit());
    }
}
