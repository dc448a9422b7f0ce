package org.quorate.firewall.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.KnownNodes;
import org.quorate.events.EventLog;
import org.quorate.filter.Firewall;
import org.quorate.filter.FirewallProblem;
import org.quorate.filter.FirewallStatus;
import org.quorate.filter.FirewallStatus.State;
import org.quorate.filter.GuestPort;
import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.service.IntactFiles.Settling;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.ring.ClusterRing;
import org.quorate.support.StagedGuests;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeWatch;

/** Enforces the firewall if the node is set to. Otherwise it starts no thread and no process. The rules stay when the component stops. */
@Component(service = Firewall.class, configurationPid = FirewallService.PID)
@Designate(ocd = FirewallService.Config.class)
@OnDemand(Subsystem.FIREWALL)
public final class FirewallService implements Firewall {
    static final String PID = "org.quorate.firewall";
    static final String ENFORCE = "run 'quorate settings set " + PID + " enforce true' on the node";

    /** For what causes no event: deleted tables, and the addresses of the machine. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** The minimum time between updates, in which an editor finishes writing. */
    private static final Duration UPDATE_GAP = Duration.ofSeconds(1);

    @ObjectClassDefinition(name = "Firewall")
    @interface Config {
        @AttributeDefinition(
                name = "Enforce",
                description = "Whether this node loads the rules of the firewall files into the kernel.")
        boolean enforce() default false;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Sources sources;
    private final Attachments attachments;
    private final IntactFiles intact;
    private final Path stateFile;
    private final Enforcer enforcer;
    private final Review review;
    private final Duration checkInterval;
    private volatile boolean enforce;

    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicBoolean checkDue = new AtomicBoolean();
    private volatile long earliestNanos = System.nanoTime();

    // Written with the lock.
    private volatile @Nullable ScheduledExecutorService timer;
    private List<TreeWatch> watches = List.of();
    private boolean closed;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ClusterRing ring;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable EventLog events;

    /** Creates the component. */
    @Activate
    public FirewallService(
            @Reference NodeHome home, @Reference ClusterTree tree, @Reference KnownNodes nodes, BundleContext context) {
        this(
                home,
                new Sources(tree, nodes, context.getProperty("quorate.rest"), context.getProperty("quorate.ssh")),
                nodes,
                new Nft(home.run().resolve("firewall"), List.of()),
                CHECK_INTERVAL);
    }

    FirewallService(NodeHome home, Sources sources, KnownNodes nodes, Kernel kernel, Duration checkInterval) {
        this.checkInterval = checkInterval;
        this.sources = sources;
        attachments = new Attachments(home.run().resolve("firewall/guests"));
        stateFile = home.state().resolve("firewall");
        intact = new IntactFiles(
                new JoiningFiles(sources::text, new StagedGuests(home.state())),
                home.state().resolve("firewall-files"));
        review = new Review(sources);
        enforcer = new Enforcer(
                kernel,
                stateFile,
                new NodeSurroundings(nodes, () -> Optional.ofNullable(ring), () -> Optional.ofNullable(events)));
    }

    @Activate
    @Modified
    void configure(Config config) {
        setEnforce(config.enforce());
    }

    void setEnforce(boolean value) {
        lock.lock();
        try {
            enforce = value;
            if (timer == null && (value || Files.exists(stateFile))) {
                var executor = Supervised.executor(
                        Thread.ofPlatform().daemon().name("quorate-firewall").factory());
                executor.setRejectedExecutionHandler((_, _) -> scheduled.set(false));
                timer = executor;
                watches = sources.watch(this::pollSoon);
                var _ = executor.scheduleWithFixedDelay(
                        () -> {
                            checkDue.set(true);
                            pollSoon();
                        },
                        0,
                        checkInterval.toSeconds(),
                        TimeUnit.SECONDS);
            }
            pollSoon();
        } finally {
            lock.unlock();
        }
    }

    /** Follows the nodes and links of corosync.conf, also during a trial. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            updated = "nodesChanged",
            unbind = "nodesChanged")
    void nodesChanged(ActiveConfiguration unused) {
        pollSoon();
    }

    /** Does not block. */
    private void pollSoon() {
        var executor = timer;
        if (executor != null && scheduled.compareAndSet(false, true)) {
            var _ = executor.schedule(this::poll, earliestNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    @Deactivate
    void close() {
        lock.lock();
        try {
            closed = true;
            stopTimer();
        } finally {
            lock.unlock();
        }
    }

    private void stopTimer() {
        if (timer != null) {
            timer.shutdown();
            timer = null;
            watches.forEach(TreeWatch::close);
        }
    }

    private void poll() {
        lock.lock();
        try {
            earliestNanos = System.nanoTime() + UPDATE_GAP.toNanos();
            scheduled.set(false);
            if (closed) {
                return;
            }
            if (enforce) {
                follow();
                var state = enforcer.outcome().state();
                if (intact.takeUnsettled() || state == State.VERIFYING || state == State.FAILED) {
                    pollSoon();
                }
            } else {
                enforcer.remove();
                intact.retain(List.of());
                stopTimer();
            }
        } catch (IOException e) {
            enforcer.fail(enforcer.outcome().files(), e);
            pollSoon();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private void follow() throws IOException, InterruptedException {
        var inputs = inputs(Settling.POLL);
        enforcer.update(inputs);
        if (checkDue.getAndSet(false)) {
            enforcer.checkTables();
            enforcer.update(inputs); // restores a deleted table
            if (!inputs.keepGuests()) {
                var paths = new ArrayList<>(List.of(FirewallFile.CLUSTER, sources.hostFile()));
                inputs.ports().keySet().forEach(guest -> paths.add(FirewallFile.ofGuest(guest)));
                intact.retain(paths);
                attachments.prune(Machine.devices(), Duration.ofNanos(System.nanoTime()));
            }
        }
    }

    private Inputs inputs(Settling settling) throws IOException {
        if (closed) {
            throw new IOException("the firewall bundle is stopping; try again");
        }
        var faults = new ArrayList<String>();
        var files = new HostFiles(
                intact.text(FirewallFile.CLUSTER, settling, faults), intact.text(sources.hostFile(), settling, faults));
        var site = sources.site();
        try {
            var ports = attachments.read();
            var guests = new HashMap<Long, String>();
            for (long guest : ports.keySet()) {
                guests.put(guest, intact.text(FirewallFile.ofGuest(guest), settling, faults));
            }
            return new Inputs(site, files, guests, ports, false, faults);
        } catch (IOException e) {
            faults.add(Enforcer.describe(e));
            return new Inputs(site, files, Map.of(), Map.of(), true, faults);
        }
    }

    @Override
    public FirewallStatus status() {
        var outcome = enforcer.outcome();
        var state = outcome.state();
        var reason = outcome.reason();
        boolean enabled = false;
        try {
            enabled = sources.isEnabled();
            if (state != State.FAILED && !outcome.host() && !(enforce && enabled)) {
                state = enabled ? State.NOT_ENFORCED : State.DISABLED;
            } else if (state != State.FAILED && !(enforce && sources.hostFiles().equals(outcome.files()))) {
                state = State.PENDING;
            }
        } catch (IOException e) {
            state = State.FAILED;
            reason = String.valueOf(e.getMessage());
        }
        return new FirewallStatus(state, enabled, enforce, outcome.host(), outcome.guests(), reason);
    }

    @Override
    public String compile() throws IOException {
        var files = sources.hostFiles();
        var ports = attachments.read();
        var compiler = new Compiler(sources.site(), files.cluster());
        return compiler.host(files.host()).table()
                + compiler.guests(sources.guestFiles(ports.keySet()), ports).table();
    }

    @Override
    public List<FirewallProblem> problems() throws IOException {
        return review.all();
    }

    @Override
    public List<FirewallProblem> check(String path, String content) throws IOException {
        return review.of(path, content);
    }

    @Override
    public Map<String, String> macros() {
        return Compiler.macros();
    }

    @Override
    public void apply(boolean force) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!enforce) {
                throw new IOException("this node does not enforce the firewall; " + ENFORCE);
            }
            var inputs = inputs(Settling.NONE);
            enforcer.retry(inputs.files(), force);
            enforcer.update(inputs);
            var outcome = enforcer.outcome();
            if (!outcome.reason().isEmpty()) {
                throw new IOException(outcome.reason() + "; " + FirewallCheck.remedy(outcome.state()));
            }
        } finally {
            lock.unlock();
            pollSoon();
        }
    }

    @Override
    public void attach(long guest, List<GuestPort> ports) throws IOException, InterruptedException {
        if (ports.isEmpty() && !attachments.has(guest)) {
            return;
        }
        lock.lockInterruptibly();
        try {
            attachments.put(guest, ports);
            var obstacle = load(guest);
            if (obstacle.isPresent()
                    && !ports.isEmpty()
                    && sources.mayEnable(FirewallFile.CLUSTER)
                    && sources.mayEnable(FirewallFile.ofGuest(guest))) {
                attachments.put(guest, List.of());
                throw new IOException("net" + ports.getFirst().index() + " has firewall=1, but the rules of "
                        + FirewallFile.ofGuest(guest) + " cannot be loaded: " + obstacle.get()
                        + ", or set firewall=0 to run the guest unfiltered");
            }
        } finally {
            lock.unlock();
            pollSoon();
        }
    }

    /** Loads the current rules, and returns the reason and the remedy if they do not filter a guest. */
    private Optional<String> load(long guest) throws InterruptedException {
        if (!enforce) {
            return Optional.of("this node does not enforce the firewall; " + ENFORCE);
        }
        try {
            var inputs = inputs(Settling.UNLESS_EMPTY);
            enforcer.checkTables();
            enforcer.update(inputs);
            if (enforcer.filters(guest, inputs)) {
                return Optional.empty();
            }
        } catch (IOException e) {
            return Optional.of(Enforcer.describe(e) + "; fix that");
        }
        var outcome = enforcer.outcome();
        return Optional.of(
                outcome.state() == State.FAILED
                        ? outcome.reason() + "; fix that"
                        : "the files changed during the start; try again");
    }
}
