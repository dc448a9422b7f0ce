package org.quorate.timeseries.archive;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.node.NodeHome;
import org.quorate.ring.ClusterRing;
import org.quorate.status.ClusterStatus;
import org.quorate.support.SteadyClock;
import org.quorate.threads.Supervised;
import org.quorate.timeseries.TimeSeries;
import org.quorate.timeseries.measurement.Kind;
import org.quorate.timeseries.measurement.Measurement;

/** Samples the measurements of all nodes, and archives them once a minute. */
@Component(service = TimeSeries.class, immediate = true)
public final class Recorder implements TimeSeries {
    private static final System.Logger LOG = System.getLogger(Recorder.class.getName());
    private static final int SAMPLE_SECONDS = 10;
    private static final long PRUNE_SECONDS = Duration.ofDays(1).toSeconds();

    private final ClusterStatus status;
    private final Archives archives;
    private final MinuteAverages averages = new MinuteAverages();
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-timeseries").factory());
    private final ClusterMeter cluster = new ClusterMeter();

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterRing ring;

    private long minute = currentMinute();
    private boolean failing;

    /** Starts recording. */
    @Activate
    public Recorder(@Reference ClusterStatus status, @Reference NodeHome home) {
        this.status = status;
        this.archives = new Archives(home.state().resolve("rrd"), new SteadyClock());
        timer.scheduleWithFixedDelay(this::sample, SAMPLE_SECONDS, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    /** Lets a write in progress finish, so that the next instance finds complete files. */
    @Deactivate
    void close() throws InterruptedException {
        timer.shutdown();
        timer.awaitTermination(SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    private static long now() {
        return Instant.now().getEpochSecond();
    }

    private static long currentMinute() {
        return now() / Archives.STEP_SECONDS * Archives.STEP_SECONDS;
    }

    private void sample() {
        averages.add(Measurement.all(status.measurements()));
        var observed = ring;
        if (observed != null) {
            var state = observed.status();
            cluster.add(state.counters(), state.links(), state.localNodeId());
        }
        long current = currentMinute();
        if (current == minute) {
            return;
        }
        minute = current;
        try {
            var measurements = averages.drain();
            archives.write(cluster.drain(measurements), minute);
            for (var measurement : measurements) {
                archives.write(measurement, minute);
            }
            if (minute % PRUNE_SECONDS == 0) {
                archives.prune();
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.log(Level.WARNING, "cannot record measurements: {0}; check the disk of the home directory", e);
            }
            failing = true;
        }
    }

    @Override
    public List<Row> cluster(Timeframe timeframe, Consolidation consolidation) throws IOException {
        return archives.read(Kind.CLUSTER, ClusterMeter.NAME, timeframe, consolidation, now());
    }

    @Override
    public List<Row> node(String node, Timeframe timeframe, Consolidation consolidation) throws IOException {
        return archives.read(Kind.NODE, node, timeframe, consolidation, now());
    }

    @Override
    public List<Row> guest(long id, Timeframe timeframe, Consolidation consolidation) throws IOException {
        return archives.read(Kind.GUEST, Long.toString(id), timeframe, consolidation, now());
    }

    @Override
    public List<Row> storage(String node, String storage, Timeframe timeframe, Consolidation consolidation)
            throws IOException {
        return archives.read(Kind.STORAGE, node + "/" + storage, timeframe, consolidation, now());
    }
}
