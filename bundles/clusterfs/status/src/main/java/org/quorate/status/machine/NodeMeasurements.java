package org.quorate.status.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.node.mode.PassiveMode;
import org.quorate.status.ClusterStatus;
import org.quorate.threads.Supervised;

/** Tells the load of this node, unless another program here does. */
@Component(service = NodeMeasurements.class, immediate = true)
public final class NodeMeasurements {
    private static final System.Logger LOG = System.getLogger(NodeMeasurements.class.getName());

    /** As often as Proxmox VE's status daemon. */
    private static final int SECONDS = 10;

    private static final String MEASURED = "rrd/";

    /** The columns for the ZFS cache and for pressure stalls, which are not measured. */
    private static final String UNKNOWN = ":U".repeat(6);

    private final ClusterStatus status;
    private final Machine machine;
    private final InstantSource clock;
    private final String name;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-measurements").factory());
    private String own = "";
    private String maxima = "";

    /** Starts to measure, unless the node is passive. */
    @Activate
    public NodeMeasurements(@Reference ClusterStatus status, @Reference NodeIdentity identity) {
        this(status, identity, new Machine(Path.of("/proc"), Path.of("/")), InstantSource.system());
        if (!PassiveMode.isOn()) {
            timer.scheduleWithFixedDelay(this::measure, 0, SECONDS, TimeUnit.SECONDS);
        }
    }

    NodeMeasurements(ClusterStatus status, NodeIdentity identity, Machine machine, InstantSource clock) {
        this.status = status;
        this.machine = machine;
        this.clock = clock;
        this.name = "pve-node-9.0/" + identity.name();
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
    }

    private void measure() {
        try {
            tell();
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot read the load of this machine; it is no longer published: {0}",
                    e.toString());
            timer.shutdown();
        }
    }

    void tell() throws IOException {
        var present = status.measurement(name).orElse(null);
        if (present == null || present.equals(own)) {
            var reading = machine.read();
            own = columns(reading, clock.instant().getEpochSecond());
            status.put(MEASURED + name, (own + "\0").getBytes(UTF_8));
            tellMaxima(reading);
        }
    }

    /** As pmxcfs's clients read them. The second would be the level of a subscription. */
    private static String columns(Machine.Reading reading, long seconds) {
        return String.format(
                        Locale.ROOT,
                        "%d::%d:%.2f:%d:%.5f:%.5f:%d:%d:%d:%d:%d:%d:%d:%d:%d",
                        reading.uptimeSeconds(),
                        seconds,
                        reading.load(),
                        reading.processors(),
                        reading.busy(),
                        reading.waiting(),
                        reading.memory().total(),
                        reading.memory().used(),
                        reading.swap().total(),
                        reading.swap().used(),
                        reading.disk().total(),
                        reading.disk().used(),
                        reading.traffic().received(),
                        reading.traffic().sent(),
                        reading.memory().total() - reading.memory().used())
                + UNKNOWN;
    }

    /** Only when they are others than before. */
    private void tellMaxima(Machine.Reading reading) {
        var next = "{\"maxcpu\":%d,\"maxmem\":%d,\"maxdisk\":%d}"
                .formatted(
                        reading.processors(),
                        reading.memory().total(),
                        reading.disk().total());
        if (!next.equals(maxima)) {
            maxima = next;
            status.put(ClusterStatus.MAXIMA, next.getBytes(UTF_8));
        }
    }
}
