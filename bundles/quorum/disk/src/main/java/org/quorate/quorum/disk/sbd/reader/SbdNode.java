package org.quorate.quorum.disk.sbd.reader;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.config.FormerNames;
import org.quorate.config.KnownNodes;
import org.quorate.events.EventLog;
import org.quorate.health.Finding;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.NodeStart;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.ReaderRecord;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus.State;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.watchdog.Watchdog;
import org.quorate.spi.watchdog.WatchdogProvider;
import org.quorate.status.ClusterStatus;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/** Runs a {@link MailboxReader} on its own thread if an SBD device is configured, and reports its state. */
@Component(
        name = "org.quorate.sbd",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {SbdNode.class, HealthCheck.class},
        property = HealthCheck.NAME + "=sbd")
@Designate(ocd = SbdNode.Config.class)
public final class SbdNode implements HealthCheck {
    private static final System.Logger LOG = System.getLogger(SbdNode.class.getName());
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STALLED_AFTER = Duration.ofSeconds(5);
    private static final long EVENT_SYNC_MILLIS = 300;
    private static final long BRIDGE_MILLIS = 500;

    @ObjectClassDefinition(name = "SBD")
    @interface Config {
        @AttributeDefinition(
                name = "Device",
                description = "Shared disk with this node's mailbox, such as /dev/disk/by-id/NAME. Empty disables SBD.")
        String device() default "";

        @AttributeDefinition(
                name = "Watchdog",
                description =
                        "Device that resets this machine if the mailbox is not read, such as /dev/watchdog, or TYPE:DEVICE for a plugin. HA must not use the same one.")
        String watchdog() default "";

        @AttributeDefinition(
                name = "Watchdog timeout",
                description =
                        "Seconds after which the watchdog resets the machine, if its driver does not report the timeout.",
                min = "3",
                max = "290")
        int watchdog_seconds() default 60;

        @AttributeDefinition(
                name = "Disk outage",
                description =
                        "Seconds for which a node that is connected to a majority keeps feeding its watchdog without the disk.",
                min = "0",
                max = "570")
        int outage_seconds() default 60;

        @AttributeDefinition(
                name = "SysRq file",
                description = "For trials: a file that receives the SysRq key in place of /proc/sysrq-trigger.")
        String sysrq() default "";
    }

    private final Config config;
    private final String name;
    private final KnownNodes nodes;
    private final ConfigurationAdmin settings;
    private final Watchdogs watchdogs = new Watchdogs();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private @Nullable Thread thread;

    private volatile ReaderStatus status = new ReaderStatus(State.STARTING, "looking for this node's slot", "");
    private volatile long dueNanos = System.nanoTime();

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable EventLog events;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterStatus cluster;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Quorum quorum;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    /** Creates the component. */
    @Activate
    public SbdNode(
            Config config,
            @Reference NodeIdentity identity,
            @Reference KnownNodes nodes,
            @Reference ConfigurationAdmin settings) {
        this.config = config;
        this.name = identity.name();
        this.nodes = nodes;
        this.settings = settings;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addWatchdog(WatchdogProvider provider, Map<String, ?> properties) {
        watchdogs.add(provider, properties);
    }

    void removeWatchdog(WatchdogProvider provider) {
        watchdogs.remove(provider);
    }

    @Activate
    void start() throws IOException {
        if (device().isEmpty()) return;
        var self = identity();
        var reader = new MailboxReader(
                BlockDevice::open,
                device().orElseThrow(),
                self,
                Duration.ofSeconds(config.outage_seconds()),
                new Machine(self.boot()));
        thread = Thread.ofPlatform().name("quorate-sbd").daemon().start(Supervised.restarting(() -> run(reader)));
        Thread.ofPlatform().name("quorate-sbd-outage").daemon().start(Supervised.restarting(() -> bridge(reader)));
    }

    private void bridge(MailboxReader reader) {
        try {
            while (!stopping.await(BRIDGE_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    reader.bridge();
                } catch (IOException e) {
                    LOG.log(Level.ERROR, "sbd: the watchdog cannot be fed: {0}", e.getMessage());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(MailboxReader reader) {
        try {
            Duration pause;
            do {
                // Without a provider, the reader would retract the record of a watchdog that is still running.
                boolean early = NodeStart.awaitsPlugins() && !watchdogs.hasProvider(config.watchdog());
                pause = early ? MailboxReader.INTERVAL : reader.step();
                dueNanos = System.nanoTime() + pause.toNanos();
            } while (!stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS));
            reader.stop();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Deactivate
    void stop() throws InterruptedException {
        stopping.countDown();
        if (thread != null && !thread.join(STOP_TIMEOUT)) {
            LOG.log(Level.ERROR, "sbd: {0} does not respond; a running watchdog resets this machine", config.device());
        }
    }

    /** Returns the configured device. */
    public Optional<Path> device() {
        return Optional.of(config.device()).filter(path -> !path.isBlank()).map(Path::of);
    }

    /** Returns how this node appears on a device. */
    public Identity identity() throws IOException {
        return new Identity(
                name,
                ReaderRecord.clusterId(nodes.clusterName().orElse("")),
                UUID.fromString(Files.readString(BOOT_ID).strip()));
    }

    /** Returns the names that the nodes had before they were renamed. */
    public FormerNames formerNames() {
        return nodes.formerNames();
    }

    /** Returns the reader's status; empty if no device is configured. Does not block. */
    public Optional<ReaderStatus> status() {
        if (device().isEmpty()) return Optional.empty();
        var last = status;
        if (last.state() == State.RESETTING || System.nanoTime() - dueNanos < STALLED_AFTER.toNanos()) {
            return Optional.of(last);
        }
        var state = isArmed(last) ? State.FAILING : State.UNARMED;
        return Optional.of(new ReaderStatus(state, config.device() + " or the watchdog does not respond", ""));
    }

    /** Returns what this node knows about another one. */
    public Peers.Peer peer(String node) throws IOException {
        var known = cluster;
        if (known == null) throw new IOException("the cluster's status service is not available; try again");
        return Peers.find(known, formerNames().current(node));
    }

    /** Returns the sequence number of this node's ring, if that ring leaves the other node no majority. May block. */
    public OptionalLong ringExcluding(String node) {
        return ring().map(check -> check.excluding(formerNames().current(node))).orElse(OptionalLong.empty());
    }

    private Optional<RingCheck> ring() {
        var votes = quorum;
        var files = tree;
        return votes == null || files == null ? Optional.empty() : Optional.of(new RingCheck(nodes, votes, files));
    }

    @Override
    public List<Finding> check() {
        return status().map(Reports::findings).orElse(List.of());
    }

    private static boolean isArmed(ReaderStatus status) {
        return status.state() != State.STARTING && status.state() != State.UNARMED;
    }

    /** Called on the reader's thread, except for {@link #hasMajority}. */
    private final class Machine implements MailboxReader.Host {
        private final UUID boot;
        private @Nullable ClusterStatus informed;

        Machine(UUID boot) {
            this.boot = boot;
        }

        @Override
        public Watchdog watchdog() throws IOException {
            return watchdogs.find(config.watchdog(), watchdogOfHa(), Duration.ofSeconds(config.watchdog_seconds()));
        }

        @Override
        public boolean hasMajority() {
            return ring().filter(check -> Senders.awaitOutage(check.tree()) && check.hasMajority())
                    .isPresent();
        }

        @Override
        public FormerNames formerNames() {
            return nodes.formerNames();
        }

        private String watchdogOfHa() throws IOException {
            try {
                var found = settings.listConfigurations("(service.pid=org.quorate.ha)");
                return found == null
                        ? ""
                        : Objects.toString(found[0].getProperties().get("watchdog"), "");
            } catch (InvalidSyntaxException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void obey(SbdMessage pill) throws IOException {
            var log = events;
            if (log != null) {
                log.synced()
                        .handle((_, _) -> true)
                        .toCompletableFuture()
                        .completeOnTimeout(false, EVENT_SYNC_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
            }
            SysRq.send(SysRq.trigger(config.sysrq(), config.watchdog()), pill);
        }

        @Override
        public void report(ReaderStatus next) {
            boolean changed = !next.equals(status);
            status = next;
            var members = cluster;
            if (members != null && (changed || members != informed)) {
                Peers.publish(members, boot, isArmed(next));
                informed = members;
            }
            if (!changed) return;
            Reports.event(next).ifPresent(event -> {
                Optional.ofNullable(events).ifPresent(log -> log.record(event));
                boolean orderly = stopping.getCount() == 0 && next.state() == State.UNARMED;
                LOG.log(orderly ? Level.INFO : Reports.level(event), "{0}: {1}", event.message(), event.reason());
            });
        }
    }
}
