package org.quorate.ha.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.KnownNodes;
import org.quorate.events.EventLog;
import org.quorate.events.Occurrence;
import org.quorate.fence.Fencing;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaEditor;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceType;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Request;
import org.quorate.node.FatalErrors;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.quorum.Quorum;
import org.quorate.ring.RingControl;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.spi.watchdog.WatchdogProvider;
import org.quorate.status.ClusterStatus;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/**
 * Runs the {@link Controller} in a node: polls it on one thread after each change and once a second, and serves the operator's commands.
 */
@Component(
        name = "org.quorate.ha",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = {HighAvailability.class, ResourceManager.class, MetricSource.class})
@Designate(ocd = ResourceManager.Config.class)
@OnDemand(Subsystem.HA)
public final class ResourceManager implements HighAvailability, MetricSource {
    private static final System.Logger LOG = System.getLogger(ResourceManager.class.getName());
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** For what changes with time alone. */
    private static final long PAUSE_MILLIS = 1000;

    /** As long as a change of the tree may take. */
    private static final long GOODBYE_SECONDS = 10;

    /** A process that takes 100 seconds to end is killed, and would be taken for a failure. */
    private static final long MOST_DEPARTURE_SECONDS = 75;

    /** A stop may have to wait this long for a probe that is under way. */
    private static final long STOP_LEAD_SECONDS = 15;

    /** Changes that come together are looked at together. */
    private static final long GATHERING_MILLIS = 50;

    @ObjectClassDefinition(name = "High availability")
    @interface Config {
        @AttributeDefinition(
                name = "Timeout",
                description = "Seconds that a service has to start or to stop, unless it has timeouts of its own.",
                min = "1")
        int timeout_seconds() default 60;

        @AttributeDefinition(
                name = "Monitor interval",
                description = "Seconds between checks that the services of a node are still running.",
                min = "1")
        int monitor_seconds() default 10;

        @AttributeDefinition(
                name = "Fence delay",
                description =
                        "Seconds that a node with services may be unreachable before it is fenced, unless its devices"
                                + " report it as off.",
                min = "0")
        int fence_delay_seconds() default 20;

        @AttributeDefinition(
                name = "Startup fence delay",
                description = "Fence delay in seconds for a node that has not been seen since this node started.",
                min = "0")
        int start_delay_seconds() default 180;

        @AttributeDefinition(
                name = "Restart delay",
                description = "Fence delay in seconds for a node whose process was shut down cleanly.",
                min = "0")
        int restart_delay_seconds() default 300;

        @AttributeDefinition(
                name = "Evacuation timeout",
                description =
                        "Seconds that guests have to migrate when the machine shuts down with shutdown_policy=migrate.",
                min = "0")
        int evacuation_seconds() default 600;

        @AttributeDefinition(
                name = "Watchdog",
                description = "Device that resets this machine if it is isolated and cannot stop its services, such as"
                        + " /dev/watchdog, or TYPE:DEVICE for a plugin. Empty disables the watchdog. While the device is"
                        + " unusable, the node takes no services.")
        String watchdog() default "";

        @AttributeDefinition(
                name = "Watchdog timeout",
                description =
                        "Seconds after which the device resets the machine, if the kernel does not report the timeout.",
                min = "2")
        int watchdog_seconds() default 60;

        @AttributeDefinition(
                name = "Lease",
                description =
                        "Seconds after which a node with a watchdog stops its services when it is isolated, and after"
                                + " which a node whose HA is stalled is fenced. Keep it above 40: the cluster file system can stall"
                                + " for 30 s when a node joins.",
                min = "5")
        int lease_seconds() default 60;
    }

    private final FatalErrors errors;
    private final String self;
    private final HaFiles files;
    private final Controller controller;
    private final Optional<WatchdogTimer> watchdog;
    private final Shutdown shutdown;
    private final BundleContext context;
    private final SynchronousBundleListener stopListener = this::bundleChanged;
    private final Runtimes runtimes;
    private final OptionCheck options;
    private final FenceDevices devices;
    private final Providers<WatchdogProvider> watchdogProviders = SelectedWatchdog.providers();
    private final Optional<SelectedWatchdog> watchdogDevice;
    private final Handover handover;
    private final WriteFailures writeFailures = new WriteFailures();
    private final HaEditor editor;
    private final TreeWatch watch;

    /** Polls that are requested after its shutdown are discarded. */
    private final ScheduledThreadPoolExecutor worker =
            Supervised.executor(Thread.ofPlatform().name("quorate-ha").daemon().factory());

    /** Separate from {@link #worker}, because it waits for plugins. */
    private final ScheduledThreadPoolExecutor validator =
            Supervised.executor(Thread.ofVirtual().name("quorate-ha-options").factory());

    private final AtomicBoolean waiting = new AtomicBoolean();
    private final AtomicReference<@Nullable EventLog> events = new AtomicReference<>();
    private final AtomicReference<@Nullable ActiveConfiguration> configuration = new AtomicReference<>();
    private final AtomicReference<@Nullable RingControl> ringControl = new AtomicReference<>();

    /** Takes part as soon as there is something to run, and a quorum. */
    @Activate
    public ResourceManager(
            Config config,
            BundleContext context,
            @Reference ClusterTree tree,
            @Reference KnownNodes nodes,
            @Reference NodeIdentity identity,
            @Reference Quorum quorum,
            @Reference ClusterStatus members,
            @Reference Rings rings,
            @Reference AddressChanges addresses,
            @Reference FatalErrors errors,
            @Reference NodeLifecycle lifecycle)
            throws IOException {
        worker.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        this.errors = errors;
        this.context = context;
        this.self = identity.name();
        this.files = new HaFiles(
                tree,
                new RenamedNodes(() -> nodes instanceof ActiveConfiguration active
                        ? Optional.of(active.cluster())
                        : Optional.empty()));
        this.devices = new FenceDevices(() -> tree.has("ha/fence.cfg"));
        var timeout = Duration.ofSeconds(config.timeout_seconds());
        var memory = new ProcessMemory(lifecycle, self);
        this.runtimes = new Runtimes(
                new GuardedRuntime.Timing(timeout, Duration.ofSeconds(config.monitor_seconds())),
                memory,
                () -> HaFiles.version(tree));
        this.options = new OptionCheck(
                runtimes, () -> !config.watchdog().isBlank(), problem -> LOG.log(Level.ERROR, "ha: {0}", problem));
        this.handover = new Handover(memory);
        long stopSeconds = timeout.toSeconds() + STOP_LEAD_SECONDS;
        var delays = new Absences.Patience(
                Duration.ofSeconds(config.fence_delay_seconds()),
                Duration.ofSeconds(config.start_delay_seconds()),
                Duration.ofSeconds(config.restart_delay_seconds()));
        var lease = new Lease(
                Duration.ofSeconds(config.lease_seconds()), timeout, Duration.ofSeconds(config.watchdog_seconds()));
        var host = new NodeHost(
                nodes,
                quorum,
                members,
                rings,
                addresses,
                new HeartbeatValue(members),
                () -> Optional.ofNullable(ringControl.get()),
                tree,
                () -> Optional.ofNullable(configuration.get()).map(ActiveConfiguration::cluster),
                this::lookSoon,
                this::record);
        this.editor = new ConfigEditor(
                tree,
                options,
                () -> host.partition().nodes().stream()
                        .map(Partition.Node::name)
                        .collect(Collectors.toSet()));
        this.watchdogDevice = config.watchdog().isBlank()
                ? Optional.empty()
                : Optional.of(new SelectedWatchdog(config.watchdog(), lease.watchdog(), watchdogProviders, memory));
        var device = watchdogDevice.map(Ports.WatchdogDevice.class::cast);
        var core = new Controller(
                new Place(self, Files.readString(BOOT_ID).strip()),
                new Settings(delays, Duration.ofSeconds(config.monitor_seconds()), lease),
                new Ports(host, files, runtimes, devices, device));
        core.resume(handover.take(host.nanos()));
        this.controller = core;
        this.shutdown = new Shutdown(
                core,
                files,
                self,
                Duration.ofSeconds(config.evacuation_seconds()),
                Duration.ofSeconds(Math.min(stopSeconds, MOST_DEPARTURE_SECONDS)));
        this.watchdog = device.map(_ -> new WatchdogTimer(core, host, files, stopSeconds, this::refused));
        this.watch = tree.watch("", () -> {
            if (core.takesPart()) {
                lookSoon();
            }
        });
        context.addBundleListener(stopListener);
        worker.scheduleWithFixedDelay(this::look, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        validator.scheduleWithFixedDelay(
                () -> options.poll(files.resourcesText()), PAUSE_MILLIS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Dynamic, so that an update of the fencing bundle does not restart HA. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addFencing(Fencing fencing) {
        devices.add(fencing);
        lookSoon();
    }

    void removeFencing(Fencing fencing) {
        devices.remove(fencing);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addWatchdog(WatchdogProvider provider, Map<String, ?> properties) {
        watchdogProviders.add(provider, provider, properties);
    }

    void removeWatchdog(WatchdogProvider provider) {
        watchdogProviders.remove(provider);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addRuntime(ResourceRuntime runtime, Map<String, ?> properties) {
        runtimes.add(runtime, properties);
    }

    void removeRuntime(ResourceRuntime runtime) {
        runtimes.remove(runtime);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindEvents(EventLog log) {
        events.set(log);
    }

    void unbindEvents(EventLog log) {
        events.compareAndSet(log, null);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindConfiguration(ActiveConfiguration active) {
        configuration.set(active);
    }

    void unbindConfiguration(ActiveConfiguration active) {
        configuration.compareAndSet(active, null);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindRingControl(RingControl control) {
        ringControl.set(control);
    }

    void unbindRingControl(RingControl control) {
        ringControl.compareAndSet(control, null);
    }

    private void record(Occurrence occurrence) {
        var log = events.get();
        if (log != null) {
            log.record(occurrence);
        }
    }

    /** What runs goes on, unless the machine is switched off; the others are told that this was no failure. */
    @Deactivate
    void close() {
        context.removeBundleListener(stopListener);
        depart();
        watch.close();
        validator.shutdownNow();
        worker.execute(() -> handover.save(controller.absences(), System.nanoTime()));
        worker.execute(this::sayGoodbye);
        worker.shutdown();
        try {
            worker.awaitTermination(GOODBYE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        worker.shutdownNow();
        watchdog.ifPresent(WatchdogTimer::close);
        runtimes.close();
        devices.close();
    }

    /** Begins the shutdown procedure before any bundle stops, because it needs the runtimes and everything that they use. */
    private void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPING && event.getBundle().getBundleId() == Constants.SYSTEM_BUNDLE_ID) {
            depart();
        }
    }

    private void depart() {
        if (devices.hasProofs()) {
            shutdown.run();
        }
    }

    @Override
    public void followMachineShutdown() {
        if (devices.hasProofs()) {
            shutdown.runIfMachineEnds();
        }
    }

    private void sayGoodbye() {
        try {
            controller.announceExit();
        } catch (TreeException e) {
            LOG.log(
                    Level.WARNING,
                    "ha: cannot announce the shutdown, so other nodes will treat it as a failure: {0}",
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void lookSoon() {
        if (waiting.compareAndSet(false, true)) {
            worker.schedule(this::look, GATHERING_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void look() {
        waiting.set(false);
        if (NodeStart.isUnderWay()
                || !devices.hasProofs()
                || watchdogDevice.filter(SelectedWatchdog::isAwaited).isPresent()) {
            return; // only until these services have been registered for the first time
        }
        try {
            watchdogDevice.ifPresent(SelectedWatchdog::retryStop);
            controller.poll();
            shutdown.polled();
        } catch (TreeException e) {
            refused(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | AssertionError e) { // the next look may succeed
            LOG.log(Level.ERROR, "ha: internal error; please report it: " + e, e);
        }
    }

    /** Lets the next poll retry, unless the disk has been failing for too long. */
    private void refused(TreeException e) {
        if (e.error() == TreeError.EIO) {
            var failing = writeFailures.failed(System.nanoTime());
            if (failing.isZero()) {
                LOG.log(
                        Level.WARNING,
                        "ha: a write failed; retrying for {0} s: {1}",
                        WriteFailures.LIMIT.toSeconds(),
                        e.getMessage());
            } else if (failing.compareTo(WriteFailures.LIMIT) >= 0) {
                errors.stopNode(
                        "ha: this node cannot write to its disk and is stopping so that other nodes can take over; repair the disk, then start the node",
                        1);
            }
        }
        LOG.log(Level.DEBUG, "ha: retrying: {0}", e.getMessage());
    }

    /** Returns whether this node's watchdog is running. */
    boolean isGuarded() {
        return controller.isGuarded();
    }

    Optional<SelectedWatchdog> watchdogDevice() {
        return watchdogDevice;
    }

    @Override
    public void collect(MetricSink sink) {
        SafetyMetrics.collect(controller, sink);
    }

    @Override
    public HaStatus status() {
        return options.annotate(controller.status());
    }

    @Override
    public Optional<String> automaticStartObstacle() {
        return Optional.of(controller.demandStart()).filter(reason -> !reason.isEmpty());
    }

    @Override
    public HaActivity activity() {
        return controller.activity();
    }

    /** Polls first, so that a quorum or a fencing record of the last moment counts. */
    @Override
    public List<String> servicesOn(String node) {
        var polled = new CompletableFuture<Boolean>();
        worker.execute(() -> {
            look();
            polled.complete(true);
        });
        polled.completeOnTimeout(false, GOODBYE_SECONDS, TimeUnit.SECONDS).join();
        return controller.servicesOn(node);
    }

    @Override
    public List<ServiceType> types() throws InterruptedException {
        return runtimes.types();
    }

    @Override
    public void adopt() throws HaRefusedException, InterruptedException {
        files.requireQuorum();
        try {
            controller.adopt();
        } catch (TreeException e) {
            throw new HaRefusedException("the services cannot be adopted: " + e.getMessage());
        }
    }

    @Override
    public SortedMap<String, SortedMap<String, String>> configuration() {
        var written = new TreeMap<String, SortedMap<String, String>>();
        files.resourceSections().forEach((id, section) -> written.put(id, new TreeMap<>(section.properties())));
        return written;
    }

    @Override
    public HaEditor editor() {
        return editor;
    }

    @Override
    public void configure(String service, Map<String, String> values, boolean isNew)
            throws HaRefusedException, InterruptedException {
        if (isNew) {
            editor.create(HaFile.RESOURCES, service, values);
        } else {
            editor.update(HaFile.RESOURCES, service, values, Optional.empty());
        }
    }

    @Override
    public void remove(String service) throws HaRefusedException, InterruptedException {
        editor.remove(HaFile.RESOURCES, service);
    }

    @Override
    public void relocate(String service, String node) throws HaRefusedException, InterruptedException {
        ask(new Request.Relocate(service, node));
    }

    /** Only guests move live. A master of release 0.1.0 does not know the request. */
    @Override
    public void migrate(String service, String node) throws HaRefusedException, InterruptedException {
        ask(new Request.Relocate(service, node, isGuest(service)));
    }

    private boolean isGuest(String service) {
        var assignment = files.plan().services().get(service);
        return assignment != null && assignment.order().isOfGuest();
    }

    @Override
    public void stop(String service, Duration timeout) throws HaRefusedException, InterruptedException {
        if (timeout.isNegative() || timeout.toSeconds() > Request.Stop.MAX_SECONDS) {
            throw new HaRefusedException("the timeout must be 0 to " + Request.Stop.MAX_SECONDS + " seconds");
        }
        configure(service, Map.of("state", "stopped"), false);
        if (isGuest(service)) {
            ask(new Request.Stop(service, timeout.toSeconds()));
        }
    }

    @Override
    public void release(String service) throws HaRefusedException, InterruptedException {
        if (isGuest(service)) {
            remove(service);
        } else {
            new Release(files, editor).run(service);
        }
    }

    @Override
    public void disarm(DisarmMode mode) throws HaRefusedException, InterruptedException {
        ask(new Request.Arming(Optional.of(mode)));
    }

    @Override
    public void arm() throws HaRefusedException, InterruptedException {
        ask(new Request.Arming(Optional.empty()));
    }

    @Override
    public void maintenance(String node, boolean begins) throws HaRefusedException, InterruptedException {
        ask(new Request.Maintenance(node, begins));
    }

    private void ask(Request request) throws HaRefusedException, InterruptedException {
        files.requireQuorum();
        controller.check(request);
        try {
            files.ask(request, self);
        } catch (TreeException e) {
            throw new HaRefusedException("cannot send the request to the HA master: " + e.getMessage());
        }
    }

    Runtimes runtimes() {
        return runtimes;
    }
}
