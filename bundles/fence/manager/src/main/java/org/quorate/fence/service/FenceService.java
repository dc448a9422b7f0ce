package org.quorate.fence.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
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
import org.quorate.access.UserConfig;
import org.quorate.config.KnownNodes;
import org.quorate.events.EventLog;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FenceOutcome;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.Fencing;
import org.quorate.fence.sequence.Permit;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.FenceAgentSource;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.status.ClusterLog;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Fences by {@code ha/fence.cfg}, after it has seen that it may. */
@Component(
        name = "org.quorate.fence",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = {Fencing.class, FenceService.class})
@Designate(ocd = FenceService.Config.class)
@OnDemand(Subsystem.FENCING)
public final class FenceService implements Fencing {
    private static final System.Logger LOG = System.getLogger(FenceService.class.getName());
    private static final String TAG = "fence";
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** As long as another node may keep a lock without a word. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(130);

    /** How soon a changed file is looked at. */
    private static final long PAUSE_SECONDS = 5;

    @ObjectClassDefinition(name = "Fencing")
    @interface Config {
        @AttributeDefinition(
                name = "Timeout",
                description = "Time in seconds for the devices of one level to fence a node and confirm the result.",
                min = "1",
                max = "100")
        int timeout_seconds() default 60;

        @AttributeDefinition(
                name = "Check interval",
                description =
                        "Minutes between the power status checks that each node runs on all devices. 0 disables the checks.",
                min = "0")
        int check_minutes() default 60;

        @AttributeDefinition(
                name = "Limit",
                description =
                        "Maximum number of fence actions by devices in the whole cluster within the window. 0 disables the limit.",
                min = "0")
        int limit_count() default 0;

        @AttributeDefinition(
                name = "Limit window",
                description = "Minutes for which a fence action counts towards the limit.",
                min = "1")
        int limit_minutes() default 10;
    }

    private final ClusterTree tree;
    private final KnownNames names;
    private final NodeIdentity self;
    private final Quorum quorum;
    private final FenceFile file;
    private final ProofFiles proofs;
    private final Duration timeout;
    private final Devices devices;
    private final Paths paths;
    private final RateLimit limit;
    private final UnfencingGate unfencing;
    private final ExecutorService unfencer =
            Supervised.executor(Thread.ofVirtual().name("quorate-unfence").factory());
    private final Agents agents = new Agents();
    private final FenceEvents events = new FenceEvents();
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-fence").daemon().factory());
    private volatile @Nullable ClusterLog log;

    /** Looks at the devices as soon as there is a file. */
    @Activate
    public FenceService(
            Config config,
            @Reference ClusterTree tree,
            @Reference KnownNodes nodes,
            @Reference NodeIdentity self,
            @Reference Quorum quorum)
            throws IOException {
        this.tree = tree;
        this.names = new KnownNames(nodes);
        this.self = self;
        this.quorum = quorum;
        this.file = new FenceFile(tree);
        this.proofs = new ProofFiles(tree);
        this.timeout = Duration.ofSeconds(config.timeout_seconds());
        this.devices = new Devices(file, agents, timeout, this::isMember);
        this.paths = new Paths(devices, names, proofs::read, this::tell);
        this.limit = new RateLimit(
                tree, config.limit_count(), Duration.ofMinutes(config.limit_minutes()), InstantSource.system());
        this.unfencing = new UnfencingGate(
                new Unfencing(
                        tree, devices, self.name(), Files.readString(BOOT_ID).strip(), this::tell),
                unfencer,
                System::nanoTime,
                this::tell);
        timer.scheduleWithFixedDelay(this::unfencing, 1, PAUSE_SECONDS, TimeUnit.SECONDS); // also without HA
        long interval = TimeUnit.MINUTES.toNanos(config.check_minutes());
        timer.scheduleWithFixedDelay(() -> probe(interval), PAUSE_SECONDS, PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    private void probe(long intervalNanos) {
        if (!NodeStart.awaitsPlugins()) {
            paths.checkChangedAgents();
            if (intervalNanos > 0) {
                paths.checkIfDue(intervalNanos);
            }
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addAgent(FenceAgent agent, Map<String, ?> properties) {
        agents.add(agent, properties);
    }

    void removeAgent(FenceAgent agent) {
        agents.remove(agent);
    }

    /** Binding a source makes it register its agents. References are bound in the order of their names, so this one precedes them. */
    @Reference(name = "Activation", cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(FenceAgentSource unused) {}

    void removeSource(FenceAgentSource unused) {}

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindLog(ClusterLog service) {
        log = service;
    }

    void unbindLog(ClusterLog service) {
        log = log == service ? null : log;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindEvents(EventLog service) {
        events.bind(service);
    }

    void unbindEvents(EventLog service) {
        events.unbind(service);
    }

    @Deactivate
    void close() {
        timer.shutdownNow();
        unfencing.close();
        unfencer.shutdownNow();
        agents.close();
    }

    Devices devices() {
        return devices;
    }

    RateLimit limit() {
        return limit;
    }

    @Override
    public String unfencing() {
        return NodeStart.isUnderWay()
                ? UnfencingGate.PENDING
                : unfencing.poll(quorum.status().quorate());
    }

    String unfencingFailure() {
        return unfencing.failure();
    }

    /** Logs what an operator did. */
    void notice(String user, String message) {
        LOG.log(Level.INFO, "fence: {0} {1}", user, message);
        log(ClusterLog.INFO, user, message);
    }

    @Override
    public List<String> agents() {
        return List.copyOf(agents.names());
    }

    @Override
    public List<FenceAgentInfo> describe(String agent) throws FenceRefusedException, InterruptedException {
        return agents.describe(agent, timeout);
    }

    @Override
    public List<FencePath> paths() throws FenceRefusedException {
        return paths.all();
    }

    @Override
    public List<FencePath> check(Set<String> wanted) throws FenceRefusedException, InterruptedException {
        return paths.check(wanted);
    }

    private void tell(Level level, String message) {
        LOG.log(level, "fence: {0}", message);
        log(level == Level.ERROR ? ClusterLog.ERROR : ClusterLog.INFO, UserConfig.AUTOMATIC, message);
    }

    private void log(int priority, String user, String message) {
        var present = log;
        if (present != null) {
            present.log(priority, user, TAG, message);
        }
    }

    // ---- switching

    @Override
    public FenceOutcome fence(FenceRequest request) throws FenceRefusedException, InterruptedException {
        permit(request);
        var before = last(request.node());
        try (var lock = tree.lock("fence-" + request.node(), LOCK_TIMEOUT)) {
            var other = last(request.node()).filter(proof -> does(proof, request));
            if (other.isPresent() && !other.equals(before)) { // it switched the node while this one waited
                return new FenceOutcome.Confirmed(
                        other.get(), other.get().by() + " completed the same action concurrently");
            }
            permit(request); // meanwhile the node may have come back
            long version = version();
            long began = System.nanoTime();
            var attempt = new Attempt(
                    devices.levels(request.node(), request.action()), timeout, lock::refresh, () -> permit(request));
            boolean counted = admit(request);
            // The only trace if this process is killed before the devices answer.
            LOG.log(
                    Level.INFO,
                    "fence: {0} started fencing {1} ({2})",
                    request.user(),
                    request.node(),
                    word(request.action()));
            var started = events.started(request, isMember(quorum.status(), names.id(request.node())));
            Consumer<String> failed =
                    reason -> events.failed(request, started, reason, Duration.ofNanos(System.nanoTime() - began));
            var result = attempt.run(request.action(), reason -> {
                failed.accept("the attempt " + reason + "; the outcome is unknown");
                logUnknownOutcome(request, reason);
            });
            if (result.calls().isEmpty()) {
                failed.accept(result.text());
                tell(Level.ERROR, request.node() + " " + word(request.action()) + " failed: " + result.text());
                if (!result.operated()) {
                    if (counted) {
                        limit.cancel(request.node());
                    }
                    throw new FenceRefusedException(request.node() + " was not fenced: " + result.text());
                }
                return new FenceOutcome.Unknown(result.text());
            }
            var fabric = result.calls().stream().anyMatch(Call::fabric);
            var proof = new FenceProof(
                    request.node(),
                    result.performed(request.action()),
                    fabric ? FenceEvidence.FABRIC : FenceEvidence.POWER,
                    result.calls().stream().map(Call::device).toList(),
                    self.name(),
                    request.user(),
                    version,
                    Instant.now(),
                    Duration.ofNanos(System.nanoTime() - began));
            keep(proof, started);
            if (request.action() != FenceAction.ON) {
                limit.confirm(request.node());
            }
            return new FenceOutcome.Confirmed(proof, result.text());
        } catch (TreeException e) {
            throw new FenceRefusedException(request.node() + " was not fenced: " + e.getMessage());
        }
    }

    /** Applies the limit, and returns whether the request was counted as a new action. */
    private boolean admit(FenceRequest request) throws FenceRefusedException, TreeException, InterruptedException {
        try {
            return request.action() != FenceAction.ON && limit.admit(request.node(), request.member());
        } catch (FenceRefusedException e) {
            var reason = String.valueOf(e.getMessage());
            events.failed(request, "", reason, Duration.ZERO);
            tell(Level.ERROR, request.node() + " was not fenced: " + reason);
            throw e;
        }
    }

    private void logUnknownOutcome(FenceRequest request, String reason) {
        var message = request.node() + " " + word(request.action()) + " " + reason
                + ", outcome unknown: a device may have switched the node. Run 'quorate fence check " + request.node()
                + "', and repeat the command if needed";
        LOG.log(Level.ERROR, "fence: {0} ({1})", message, FenceEvents.origin(request.user()));
        log(ClusterLog.ERROR, request.user(), message);
    }

    private Optional<FenceProof> last(String node) {
        return proofs.read().stream().filter(proof -> proof.node().equals(node)).findFirst();
    }

    /** To reboot a node that somebody has switched off is not to switch it on. */
    private static boolean does(FenceProof proof, FenceRequest request) {
        return proof.action() == request.action()
                || request.action() == FenceAction.REBOOT && proof.action() == FenceAction.OFF;
    }

    /** It is done, and known: that it cannot be written down does not undo it. */
    private void keep(FenceProof proof, String started) throws InterruptedException {
        var how = switch (proof.evidence()) {
            case POWER, FABRIC -> "by " + String.join(" and ", proof.devices());
            case WATCHDOG -> "self-fenced after losing contact";
            case OPERATOR -> "confirmed by the operator";
        };
        var message = proof.node() + " " + word(proof.action()) + ", " + how;
        events.confirmed(proof, started, message);
        LOG.log(Level.WARNING, "fence: {0}, {1}", message, FenceEvents.origin(proof.user()));
        log(ClusterLog.INFO, proof.user(), message);
        try {
            proofs.write(proof);
        } catch (TreeException e) {
            LOG.log(Level.ERROR, "fence: cannot store the fencing record of {0}: {1}", proof.node(), e.getMessage());
        }
    }

    private static String word(FenceAction action) {
        return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public FenceProof acknowledge(String node, String user) throws FenceRefusedException, InterruptedException {
        permit(new FenceRequest(node, FenceAction.OFF, user, false));
        try {
            return keep(node, FenceEvidence.OPERATOR, user, version());
        } catch (TreeException e) {
            throw new FenceRefusedException("cannot record that " + node + " is off: " + e.getMessage());
        }
    }

    @Override
    public FenceProof selfFenced(String node, String user, long version)
            throws FenceRefusedException, InterruptedException {
        permit(new FenceRequest(node, FenceAction.OFF, user, false));
        return keep(node, FenceEvidence.WATCHDOG, user, version);
    }

    @Override
    public Optional<FenceProof> confirmPowerLoss(String node, String user)
            throws FenceRefusedException, InterruptedException {
        var request = new FenceRequest(node, FenceAction.OFF, user, false);
        permit(request);
        long began = System.nanoTime();
        long version; // read first: the proof covers only what the node did before it was seen to be off
        try {
            version = version();
        } catch (TreeException e) {
            throw new FenceRefusedException("cannot record that " + node + " is off: " + e.getMessage());
        }
        var witnesses = new PowerLoss(devices).witnesses(node);
        if (witnesses.isEmpty()) {
            return Optional.empty();
        }
        permit(request);
        var proof = new FenceProof(
                node,
                FenceAction.OFF,
                FenceEvidence.POWER,
                witnesses,
                self.name(),
                user,
                version,
                Instant.now(),
                Duration.ofNanos(System.nanoTime() - began));
        LOG.log(Level.INFO, "fence: {0} is already off, as reported by {1}", node, String.join(" and ", witnesses));
        keep(proof, "");
        return Optional.of(proof);
    }

    private FenceProof keep(String node, FenceEvidence evidence, String user, long version)
            throws InterruptedException {
        var proof = new FenceProof(
                node, FenceAction.OFF, evidence, List.of(), self.name(), user, version, Instant.now(), Duration.ZERO);
        keep(proof, "");
        return proof;
    }

    /** Of the tree, with all that was changed until now. */
    private long version() throws TreeException, InterruptedException {
        var sync = tree.sync();
        ClusterTree.await(sync);
        return sync.join();
    }

    @Override
    public List<FenceProof> proofs() {
        return proofs.read();
    }

    private boolean isMember(String node) {
        try {
            return isMember(quorum.status(), names.id(node));
        } catch (FenceRefusedException _) {
            return false;
        }
    }

    private static boolean isMember(QuorumStatus status, int nodeId) {
        return status.nodes().stream().anyMatch(node -> node.nodeId() == nodeId);
    }

    private void permit(FenceRequest request) throws FenceRefusedException {
        var status = quorum.status();
        int id = names.id(request.node());
        var refusal = Permit.refusal(request, status.quorate(), id == status.localNodeId(), isMember(status, id));
        if (refusal.isPresent()) {
            throw new FenceRefusedException(refusal.get());
        }
    }
}
