package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Storages;
import org.quorate.storage.driver.UnsupportedKeys;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/** Measures this node's storage periodically, publishes its usage, and reports storage that is inactive, nearly full or has unsupported keys. */
@Component(property = HealthCheck.NAME + "=storage")
@OnDemand(Subsystem.STORAGE)
public final class StorageMonitor implements HealthCheck {
    private static final int INTERVAL_SECONDS = 10;
    private static final int START_DELAY_SECONDS = 5;
    private static final int FULL_PERCENT = 90;
    private static final String KEY = "pve-storage-9.0/";
    private static final String OLD_KEY = "pve2-storage/";

    private final Storages storages;
    private final ClusterStatus status;
    private final Definitions definitions;
    private final String node;
    private final InstantSource clock;
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofVirtual().name("quorate-storage-monitor").factory());

    /** The last value that this component published, by {@code NODE/STORAGE}. */
    private final Map<String, String> published = new HashMap<>();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable NodeDirectory nodes;

    private Set<String> failedBefore = Set.of();
    private volatile List<Finding> findings = List.of();

    /** Schedules the measurements. */
    @Activate
    public StorageMonitor(
            @Reference Storages storages,
            @Reference ClusterStatus status,
            @Reference ClusterTree tree,
            @Reference NodeIdentity self) {
        this(storages, status, new Definitions(tree, self.name()), InstantSource.system());
        timer.scheduleWithFixedDelay(this::poll, START_DELAY_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    StorageMonitor(Storages storages, ClusterStatus status, Definitions definitions, InstantSource clock) {
        this.storages = storages;
        this.status = status;
        this.definitions = definitions;
        this.node = definitions.node();
        this.clock = clock;
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
    }

    @Override
    public List<Finding> check() {
        return findings;
    }

    void poll() {
        try {
            var statuses = storages.status(_ -> true, false);
            findings = assess(statuses);
            publish(statuses);
        } catch (StorageException _) { // the cluster file system is unavailable, which its own check reports
            findings = List.of();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports a problem from its second poll, because one slow response is not an outage. */
    private List<Finding> assess(List<StorageStatus> statuses) throws StorageException {
        var found = new ArrayList<>(UnsupportedKeys.find(definitions.config(), node));
        found.addAll(unknownNodes());
        var failed = new HashSet<String>();
        for (var storage : statuses) {
            if (storage.problem().isPresent()) {
                failed.add(storage.id());
                if (failedBefore.contains(storage.id())) {
                    found.add(Finding.ofNode(
                            Severity.WARNING,
                            "storage '" + storage.id() + "' is inactive: "
                                    + storage.problem().get(),
                            "repair the storage, or exclude this node with the key nodes or disable in storage.cfg"));
                }
            } else if (storage.usage().filter(StorageMonitor::isNearlyFull).isPresent()) {
                found.add(Finding.ofNode(
                        Severity.WARNING,
                        "storage '" + storage.id() + "' is at least " + FULL_PERCENT + "% full",
                        "delete volumes or enlarge the storage"));
            }
        }
        failedBefore = failed;
        return List.copyOf(found);
    }

    /** A file check cannot report these, because it does not run again when a node joins or leaves. */
    private List<Finding> unknownNodes() throws StorageException {
        var cluster = nodes;
        return definitions.config().storages().stream()
                .flatMap(storage -> storage.nodes().stream()
                        .filter(name -> cluster != null && cluster.find(name).isEmpty())
                        .map(name -> Finding.ofCluster(
                                Severity.WARNING,
                                StorageConfig.FILE + ":" + storage.section().lineOf("nodes") + ": storage '"
                                        + storage.id() + "' names the node '" + name + "', which is not in the cluster",
                                "unless the node will join, correct it with 'pvesm set " + storage.id() + " --nodes'")))
                .toList();
    }

    private static boolean isNearlyFull(StorageUsage usage) {
        return 100.0 * usage.used() >= FULL_PERCENT * ((double) usage.used() + usage.available());
    }

    private void publish(List<StorageStatus> statuses) {
        var active = new HashMap<String, StorageUsage>();
        statuses.stream()
                .filter(storage -> storage.id().matches(StorageConfig.ID)
                        && ("rrd/" + KEY + node + "/" + storage.id()).length() <= ClusterStatus.MAX_KEY_BYTES)
                .forEach(storage -> storage.usage().ifPresent(usage -> active.put(node + "/" + storage.id(), usage)));
        if (active.isEmpty() && published.isEmpty()) {
            return;
        }

        long now = clock.instant().getEpochSecond();
        for (var place : List.copyOf(published.keySet())) {
            if (!active.containsKey(place)
                    && Objects.equals(
                            published.remove(place),
                            status.measurement(KEY + place).orElse(null))) {
                status.put("rrd/" + KEY + place, (now + ":U:U\0").getBytes(UTF_8)); // a measurement cannot be removed
            }
        }
        active.forEach((place, usage) -> {
            if (!isForeign(place, status.measurement(KEY + place).orElse(null), now)
                    && !isForeign(place, status.measurement(OLD_KEY + place).orElse(null), now)) {
                var value = now + ":" + usage.total() + ":" + usage.used();
                status.put("rrd/" + KEY + place, (value + "\0").getBytes(UTF_8));
                published.put(place, value);
            }
        });
    }

    /** Returns whether another program, such as Proxmox VE's pvestatd, has published a value recently. */
    private boolean isForeign(String place, @Nullable String value, long now) {
        return value != null
                && !value.equals(published.get(place))
                && value.matches("[0-9]{1,18}:[0-9].*")
                && now - Long.parseLong(value.substring(0, value.indexOf(':'))) < 3 * INTERVAL_SECONDS;
    }
}
