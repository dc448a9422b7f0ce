package org.quorate.guest.service;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.events.EventLog;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestControl;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.ha.HighAvailability;
import org.quorate.health.Finding;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.status.ClusterStatus;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Storages;
import org.quorate.storage.Volumes;
import org.quorate.support.StagedGuests;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeWatch;

/** Reserves the guests of this node for other bundles, and monitors them. */
@Component(service = {GuestControl.class, LocalGuests.class})
public final class LocalGuests implements GuestControl {
    private static final int MONITOR_SECONDS = 10;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Volumes volumes;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable EventLog events;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ClusterStatus status;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ReplicaGuard replicas;

    private final Demands demands;
    private final GuestHost host;
    private final GuestMonitor monitor;
    private final TreeWatch watch;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-guests").factory());

    /** Separate from {@link #timer}, whose polls can wait for a guest that does not respond. */
    private final ScheduledExecutorService strayTimer =
            Supervised.executor(Thread.ofVirtual().name("quorate-guest-strays").factory());

    /** Starts the monitor, whose first round waits for the node's start. */
    @Activate
    public LocalGuests(
            @Reference ClusterTree tree,
            @Reference NodeIdentity identity,
            @Reference NodeHome home,
            @Reference Reservations reservations,
            @Reference Runtimes runtimes,
            @Reference Demands demands) {
        this.demands = demands;
        host = new GuestHost(
                new GuestFiles(tree, identity.name()),
                reservations,
                runtimes::find,
                () -> Optional.ofNullable(volumes),
                new ActiveVolumes(home.run().resolve("guest-volumes")),
                new ProxmoxHost(Path.of("/")),
                event -> Optional.ofNullable(events).ifPresent(log -> log.record(event)),
                this::changed,
                new ReplicaCheck(() -> Optional.ofNullable(replicas), home.state()),
                BootGate.ofMachine());
        monitor = new GuestMonitor(
                host,
                new GuestMeasurements(() -> Optional.ofNullable(status), InstantSource.system()),
                new HaltedGuests(host, this::usage, InstantSource.system()),
                job -> Thread.ofVirtual().name("quorate-guest-cleanup").start(Supervised.logged(job)));
        var strays = new StrayGuests(host, strayTimer, new StagedGuests(home.state()));
        watch = tree.watch("nodes", strays::changed);
        // Last, because nothing would stop the timers if the constructor failed.
        var _ = timer.scheduleWithFixedDelay(monitor::pollAll, MONITOR_SECONDS / 2, MONITOR_SECONDS, TimeUnit.SECONDS);
        var _ = strayTimer.scheduleWithFixedDelay(
                strays::changed, MONITOR_SECONDS / 2, MONITOR_SECONDS, TimeUnit.SECONDS);
    }

    @Deactivate
    void close() {
        watch.close();
        strayTimer.shutdownNow();
        timer.shutdownNow();
    }

    GuestHost host() {
        return host;
    }

    List<Finding> findings() {
        return monitor.findings();
    }

    private Optional<StorageUsage> usage(String storage) throws StorageException, InterruptedException {
        var storages = demands.find(Storages.class);
        return storages.isEmpty()
                ? Optional.empty()
                : storages.get().status(storage::equals, false).stream()
                        .findFirst()
                        .flatMap(StorageStatus::usage);
    }

    private void changed(GuestId guest) {
        try {
            timer.execute(() -> monitor.poll(guest));
        } catch (RejectedExecutionException _) {
            // the bundle is stopping
        }
    }

    @Override
    public GuestHandle acquire(long id, String operation, Duration timeout)
            throws GuestException, InterruptedException {
        var guest = host.files()
                .find(id)
                .orElseThrow(() -> new GuestException(Kind.NOT_FOUND, "guest " + id + " does not exist"))
                .guest();
        return host.reserve(guest, operation, timeout);
    }

    @Override
    public GuestException cancellation(InterruptedException interrupt) throws InterruptedException {
        return host.reservations().cancellation(interrupt);
    }

    @Override
    public Optional<GuestActivity> activity(String type, long id) throws GuestException, InterruptedException {
        return host.activity(GuestId.of(type, id));
    }

    @Override
    public Optional<Set<Long>> mayRun(String type) throws GuestException, InterruptedException {
        return Optional.of(host.mayRun(GuestType.of(type)));
    }

    @Override
    public Optional<String> startObstacle(long id) throws GuestException, InterruptedException {
        var file = host.files().find(id);
        if (file.isEmpty() || host.activity(file.get().guest()).isPresent()) {
            return Optional.empty();
        }
        var booting = host.gate().obstacle();
        return booting.isPresent() ? booting : new StorageCheck(host).outage(file.get());
    }

    @Override
    public Optional<String> staleCopyObstacle(long id) throws GuestException {
        var file = host.files().find(id);
        return file.isEmpty()
                ? Optional.empty()
                : new StaleCopyGuard(host, () -> demands.find(HighAvailability.class)).obstacle(file.get());
    }
}
