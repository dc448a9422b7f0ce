package org.quorate.timeseries.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.RootCaller;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;
import org.quorate.threads.Supervised;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Sends this node's measurements to each server every ten seconds. A server that fails does not affect the others. */
@Component(immediate = true, property = HealthCheck.NAME + "=metric-servers")
public final class Exporter implements HealthCheck {
    private static final System.Logger LOG = System.getLogger(Exporter.class.getName());
    private static final int PERIOD_SECONDS = 10;
    private static final int DEADLINE_SECONDS = 8;

    private final ClusterTree tree;
    private final ClusterStatus status;
    private final Inventory inventory;
    private final NodePoints own;
    private final ScheduledThreadPoolExecutor timer = Supervised.executor(
            Thread.ofVirtual().name("quorate-metric-servers").factory());
    private final TreeWatch watch;

    // Confined to the timer.
    private List<MetricServer> servers = List.of();
    private @Nullable Future<?> schedule;

    /** The reason for each server that the last attempt did not reach. */
    private volatile Map<MetricServer, String> failures = Map.of();

    /** Sends while {@code status.cfg} has servers. */
    @Activate
    public Exporter(
            @Reference ClusterTree tree,
            @Reference ClusterStatus status,
            @Reference Inventory inventory,
            @Reference NodeIdentity identity) {
        this.tree = tree;
        this.status = status;
        this.inventory = inventory;
        this.own = new NodePoints(identity.name(), Path.of("/proc"));
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        this.watch = tree.watch(StatusConfig.FILE, () -> timer.execute(this::configure));
        timer.execute(this::configure);
    }

    @Deactivate
    void close() {
        watch.close();
        timer.shutdownNow();
    }

    @Override
    public List<Finding> check() {
        var findings = new ArrayList<Finding>();
        failures.forEach((server, reason) ->
                findings.add(Finding.ofNode(Severity.WARNING, problem(server, reason), remedy(server))));
        return findings;
    }

    /** Returns the enabled servers. */
    static List<MetricServer> configured(ClusterTree tree) {
        return read(tree, StatusConfig.FILE)
                .map(content -> StatusConfig.parse(content).servers())
                .orElse(List.of());
    }

    private void configure() {
        servers = configured(tree);
        if (schedule == null && !servers.isEmpty()) {
            schedule = timer.scheduleAtFixedRate(this::export, 1, PERIOD_SECONDS, TimeUnit.SECONDS);
        } else if (schedule != null && servers.isEmpty()) {
            schedule.cancel(false);
            schedule = null;
            failures = Map.of();
        }
    }

    private void export() {
        try {
            report(send());
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the measurements in /proc", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<MetricServer, String> send() throws IOException, InterruptedException {
        var points = points();
        long seconds = Instant.now().getEpochSecond();
        var deliveries = servers.stream()
                .<Callable<Boolean>>map(server -> () -> {
                    Delivery.send(
                            server,
                            read(tree, tokenFile(server)).map(token -> new String(token, UTF_8).strip()),
                            server.graphite()
                                    ? LineFormats.graphite(server.path(), points, seconds)
                                    : LineFormats.influx(points, seconds));
                    return true;
                })
                .toList();
        var failed = new HashMap<MetricServer, String>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = threads.invokeAll(deliveries, DEADLINE_SECONDS, TimeUnit.SECONDS);
            for (int i = 0; i < servers.size(); i++) {
                var result = results.get(i);
                if (result.state() == Future.State.FAILED) {
                    failed.put(servers.get(i), result.exceptionNow().toString());
                } else if (result.isCancelled()) {
                    failed.put(servers.get(i), "no response within " + DEADLINE_SECONDS + " s");
                }
            }
        }
        return failed;
    }

    private List<Point> points() throws IOException {
        var points = new ArrayList<Point>();
        for (var measurement : Measurement.all(status.measurements())) {
            if (measurement.kind() == Kind.NODE && measurement.name().equals(own.node())) {
                points.addAll(own.ofNode(measurement));
            }
        }
        inventory.guestsOn(own.node(), new RootCaller()).forEach(guest -> points.add(own.ofGuest(guest)));
        inventory.storages(new RootCaller()).stream()
                .filter(storage -> storage.node().equals(own.node()))
                .forEach(storage -> points.add(own.ofStorage(storage)));
        return points;
    }

    /** Logs each failure when it begins. */
    private void report(Map<MetricServer, String> failed) {
        failed.forEach((server, reason) -> {
            if (!failures.containsKey(server)) {
                LOG.log(Level.WARNING, problem(server, reason) + "; " + remedy(server));
            }
        });
        failures = failed;
    }

    private static String problem(MetricServer server, String reason) {
        return "cannot send to metric server " + server.id() + " at " + server.host() + " port " + server.port() + ": "
                + reason;
    }

    private static String remedy(MetricServer server) {
        return "check the server and its section in " + StatusConfig.FILE
                + (server.protocol().startsWith("http") ? ", and the token in " + tokenFile(server) : "");
    }

    private static String tokenFile(MetricServer server) {
        return "priv/metricserver/" + server.id() + ".pw";
    }

    private static Optional<byte[]> read(ClusterTree tree, String path) {
        try {
            return Optional.of(tree.content(path));
        } catch (TreeException _) {
            return Optional.empty();
        }
    }
}
