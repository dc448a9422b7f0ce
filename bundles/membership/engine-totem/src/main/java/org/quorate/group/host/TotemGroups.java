package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ConfigurationException;
import org.quorate.containment.PluginOrigin;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;
import org.quorate.group.client.ClientGroups;
import org.quorate.group.guard.OpenGroups;
import org.quorate.group.identity.CloneGuard;
import org.quorate.node.FatalErrors;
import org.quorate.node.NodeHome;
import org.quorate.node.mode.PassiveMode;
import org.quorate.quorum.QuorumListener;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.ClusterReload;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.DuplicateNode;
import org.quorate.ring.QuarantinedNode;
import org.quorate.ring.RingControl;
import org.quorate.ring.RingStall;
import org.quorate.ring.RingStatus;
import org.quorate.ring.TransportUse;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.spi.transport.Transport;
import org.quorate.totem.service.Cfg;

/**
 * The ring of this node as services. It starts when its transport is there and, if {@code quorum.provider} is set, the
 * engine that counts votes, and goes on without either when they are exchanged. A node with another engine has none.
 */
@Component(
        service = {
            ProcessGroups.class,
            ClusterRing.class,
            RingControl.class,
            ClusterReload.class,
            MetricSource.class,
            TotemGroups.class
        })
public final class TotemGroups
        implements ProcessGroups, ClusterRing, RingControl, ClusterReload, MetricSource, SynchronousBundleListener {
    private static final System.Logger LOG = System.getLogger(TotemGroups.class.getName());

    private static final String CHOSEN = "(" + NodeHome.ENGINE + "=totem)";

    private static final Duration SLOW_START = Duration.ofSeconds(3);

    private final NodeHome home;
    private final RingIdJournal journal;
    private final RingHost host;
    private final CloneGuard clones;
    private final Startup startup;
    private final ServiceRegistration<QuorumListener> tallies;
    private final int pid = (int) ProcessHandle.current().pid();
    private final OpenGroups<LocalProcess> groups = new OpenGroups<>();
    private final Map<ServiceReference<Transport>, Transport> transports = new ConcurrentHashMap<>();

    /** Transports that have had a fault since they were registered. */
    private final Set<ServiceReference<Transport>> failed = ConcurrentHashMap.newKeySet();

    private final boolean engineExpected;
    private boolean engineSeen;
    private String transport;
    private @Nullable ServiceReference<Transport> inUse;

    /** What is configured, but has a transport that is not there. */
    private @Nullable NodeSettings awaiting;

    /** Starts the ring thread. */
    @Activate
    public TotemGroups(
            BundleContext context,
            @Reference ActiveConfiguration configuration,
            @Reference(target = CHOSEN) NodeHome home,
            @Reference FatalErrors errors,
            @Reference RemovedNodes removed,
            @Reference CatchUp catchUp,
            @Reference CloneGuard clones) {
        this.clones = clones;
        this.home = home;
        var members = configuration.members();
        try {
            journal = new RingIdJournal(PassiveMode.ringState(home.state()), members.localNodeId());
        } catch (IOException e) {
            var message = "ring: " + PassiveMode.ringState(home.state()) + " cannot store the ring sequence number ("
                    + e.getMessage() + "); make the directory writable";
            errors.stopNode(message, 1);
            throw new IllegalStateException(message, e);
        }
        engineExpected = configuration.cluster().quorum().provider().isPresent();
        var settings = settings(configuration, home, errors);
        transport = settings.transport();
        host = new RingHost(
                settings,
                journal,
                () -> version(configuration),
                message -> errors.stopNode(message, 1),
                () -> Thread.ofVirtual().name("quorate-reload").start(() -> reload(configuration)),
                new Present(),
                removed);
        host.quarantine().use(QuarantineRules.of(configuration.cluster(), members));
        tallies = context.registerService(QuorumListener.class, host.quarantine(), null);
        host.whenOutdated(catchUp::leftAsOutdated);
        clones.reportTo(host::follow);
        host.start();
        startup = Startup.of(context, (delay, task) -> host.execute(() -> host.schedule(delay, task)));
        startup.afterwards(this::sayWhatIsMissing);
        host.execute(() -> host.schedule(SLOW_START, this::reportSlowStart));
        context.addBundleListener(this);
    }

    ClientGroups clients() {
        return host.clients();
    }

    private static NodeSettings settings(ActiveConfiguration configuration, NodeHome home, FatalErrors errors) {
        try {
            return ConfiguredSettings.of(configuration, home);
        } catch (ConfigurationException e) {
            var message = e.problems().getFirst().toString();
            errors.stopNode(message, 1);
            throw new IllegalStateException(message, e);
        }
    }

    /** Called with the configuration, and again when it was read anew: then properties of its service change. */
    @Reference(updated = "reconfigure")
    synchronized void reconfigure(ActiveConfiguration configuration) {
        try {
            var next = ConfiguredSettings.of(configuration, home);
            host.quarantine().use(QuarantineRules.of(configuration.cluster(), configuration.members()));
            awaiting = null;
            if (next.transport().equals(transport) || names().contains(next.transport())) {
                host.use(next);
            } else {
                awaiting = next;
                if (startup.isComplete()) {
                    reportAwaitedTransport();
                } else {
                    startup.afterwards(this::reportAwaitedTransport);
                }
            }
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> LOG.log(Level.ERROR, problem.toString()));
            LOG.log(Level.ERROR, "ring: the configuration cannot be applied; the ring is unchanged");
        }
    }

    private synchronized void reportAwaitedTransport() {
        if (awaiting != null) {
            LOG.log(
                    Level.ERROR,
                    "ring: no bundle provides transport {0}, so {1} stays in use; set totem.transport to one"
                            + " of {2}, or copy a bundle that provides it to the deploy directory, which activates it",
                    awaiting.transport(),
                    transport,
                    names());
        }
    }

    private synchronized void reportSlowStart() {
        if (inUse == null && !startup.isComplete()) {
            LOG.log(
                    Level.INFO,
                    "ring: waiting for other bundles to start; a large cluster file system is loaded first");
        }
    }

    /** A node without a ring looks as one that waits for others; here the others would wait in vain. */
    private synchronized void sayWhatIsMissing() {
        if (engineExpected && !engineSeen) {
            LOG.log(
                    Level.WARNING,
                    "ring: waiting for the quorum provider; a large cluster file system is loaded first;"
                            + " otherwise see 'quorate bundle list'");
        } else if (inUse == null) {
            LOG.log(
                    Level.WARNING,
                    "ring: cannot start: no bundle provides transport {0}; set totem.transport to one of {1},"
                            + " or copy a bundle that provides it to the deploy directory",
                    transport,
                    names());
        }
    }

    /** Of the transports that there are. */
    private List<String> names() {
        return transports.keySet().stream()
                .flatMap(reference -> names(reference).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** A transport may have several. */
    private static List<String> names(ServiceReference<Transport> reference) {
        var property = reference.getProperty(Transport.NAME);
        return property instanceof String[] several ? List.of(several) : List.of(String.valueOf(property));
    }

    private static OptionalLong version(ActiveConfiguration configuration) {
        long version = configuration.cluster().configVersion();
        return version == 0 ? OptionalLong.empty() : OptionalLong.of(version);
    }

    /** Names may take long to resolve: not for the ring thread. */
    private static void reload(ActiveConfiguration configuration) {
        try {
            configuration.reload();
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> LOG.log(Level.ERROR, problem.toString()));
            LOG.log(Level.ERROR, "corosync.conf was not applied; the previous configuration stays active");
        }
    }

    @Deactivate
    void close(BundleContext context) throws IOException {
        tallies.unregister();
        clones.reportTo(null);
        context.removeBundleListener(this);
        groups.all().forEach(process -> host.await(() -> process.expel("the ring is stopping")));
        host.stop();
        journal.close();
    }

    // ---- plugins

    /** Closes the groups that a stopped bundle has left open. */
    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED) {
            var bundle = event.getBundle();
            groups.release(
                    String.valueOf(bundle.getSymbolicName()),
                    bundle.getVersion().toString());
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    synchronized void addTransport(Transport transport, ServiceReference<Transport> reference) {
        transports.put(reference, transport);
        chooseTransport();
        var settings = awaiting;
        if (settings != null && names().contains(settings.transport())) {
            awaiting = null;
            host.use(settings);
        }
    }

    synchronized void removeTransport(ServiceReference<Transport> reference) {
        var gone = transports.remove(reference);
        failed.remove(reference);
        chooseTransport();
        if (gone != null) {
            host.forget(gone);
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    synchronized void addEngine(ServiceEngine engine) {
        engineSeen = true;
        host.attach(engine);
        chooseTransport();
    }

    synchronized void removeEngine(ServiceEngine engine) {
        host.detach(engine);
    }

    private void chooseTransport() {
        if (engineExpected && !engineSeen) {
            return;
        }
        var best = best(transport);
        if (best == inUse) {
            return;
        }
        var next = best == null ? null : transports.get(best);
        if (next != null && inUse != null && transports.containsKey(inUse)) {
            host.replace(next);
        } else {
            host.use(next, transport);
        }
        inUse = best;
    }

    private @Nullable ServiceReference<Transport> best(String name) {
        var named = transports.keySet().stream()
                .filter(reference -> names(reference).contains(name))
                .toList();
        return Preference.best(named.stream().filter(reference -> !failed.contains(reference)))
                .or(() -> Preference.best(named.stream()))
                .orElse(null);
    }

    /** The ring thread must not wait for who waits for it. */
    private final class Present implements Transports {
        private volatile String latest = "";

        @Override
        public Optional<Transport> find(String name) {
            return Optional.ofNullable(best(name)).map(transports::get);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // equals would be plugin code
        public void failed(Transport faulty) {
            transports.forEach((reference, candidate) -> {
                if (candidate == faulty && failed.add(reference)) {
                    later(TotemGroups.this::chooseTransport);
                }
            });
        }

        @Override
        public void turned(String name) {
            latest = name;
            later(() -> {
                transport = latest;
                inUse = best(latest);
            });
        }

        @Override
        public void use(String name) {
            latest = name;
            later(() -> {
                transport = latest;
                chooseTransport();
            });
        }

        private void later(Runnable task) {
            Thread.ofVirtual().name("quorate-transport").start(() -> {
                synchronized (TotemGroups.this) {
                    task.run();
                }
            });
        }
    }

    // ---- services

    @Override
    public void collect(MetricSink sink) {
        host.collect(sink);
    }

    @Override
    public RingStatus status() {
        return host.status();
    }

    @Override
    public List<AuthenticationFailures> authenticationFailures() {
        return host.authenticationFailures();
    }

    @Override
    public List<QuarantinedNode> quarantined() {
        return host.quarantine().nodes();
    }

    @Override
    public List<RingStall> stalls() {
        return host.quarantine().stalls();
    }

    @Override
    public boolean isBarredFromDevice() {
        return host.quarantine().isBarredFromDevice();
    }

    @Override
    public boolean isAdmitted() {
        return clones.isAdmitted();
    }

    @Override
    public Optional<DuplicateNode> duplicate() {
        return clones.duplicate();
    }

    @Override
    public Map<Integer, String> linkProblems() {
        return host.linkProblems();
    }

    @Override
    public TransportUse transportUse(long bundleId) {
        var result = TransportUse.UNUSED;
        for (var entry : transports.entrySet()) {
            var bundle = entry.getKey().getBundle();
            if (bundle != null && bundle.getBundleId() == bundleId) {
                var use = host.useOf(entry.getValue());
                if (use.state() != TransportUse.State.UNUSED) {
                    return use;
                }
                if (failed.contains(entry.getKey())) {
                    result = new TransportUse(TransportUse.State.REFUSED, "it has failed; see the node's log");
                }
            }
        }
        return result;
    }

    @Override
    public boolean respondsWithin(Duration timeout) {
        var ran = new CompletableFuture<Boolean>();
        host.execute(() -> ran.complete(true));
        return ran.completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    @Override
    public boolean hasCorosyncMembers() {
        return host.hasCorosyncMembers();
    }

    @Override
    public boolean mustAwaitReload(long configVersion) {
        return host.mustAwaitReload(configVersion);
    }

    @Override
    public void reload() {
        host.execute(() -> host.send(Cfg.reload()));
    }

    @Override
    public Optional<String> checkTransport(String name) {
        var reference = best(name);
        var candidate = reference == null ? null : transports.get(reference);
        if (candidate == null) {
            return Optional.of("no bundle provides it; see 'quorate transport list'");
        }
        if (failed.contains(reference)) {
            return Optional.of("plugin " + PluginOrigin.of(candidate)
                    + " has failed; see 'quorate plugin list', then update or restart it");
        }
        return host.check(candidate, name);
    }

    @Override
    public Optional<String> pendingChange() {
        synchronized (this) {
            if (awaiting != null) {
                return Optional.of("no bundle provides transport " + awaiting.transport());
            }
        }
        return host.pendingChange();
    }

    @Override
    public boolean kill(int nodeId, String reason) {
        boolean member = host.status().members().contains(nodeId);
        if (member) {
            host.execute(() -> host.send(Cfg.kill(nodeId, reason)));
        }
        return member;
    }

    @Override
    public ProcessGroup join(String group, GroupListener listener) {
        var self = new GroupMember(host.nodeId(), pid);
        var process = groups.add(group, listener, whenOut -> new LocalProcess(host, group, self, listener, whenOut));
        host.join(process);
        return process;
    }
}
