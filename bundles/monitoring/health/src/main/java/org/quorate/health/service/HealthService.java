package org.quorate.health.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.containment.PluginOrigin;
import org.quorate.health.CheckResult;
import org.quorate.health.ClusterFinding;
import org.quorate.health.Health;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.spi.health.HealthCheck;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;
import org.quorate.threads.Supervised;

/** Runs the registered checks periodically, and publishes their findings to the other nodes when they change. */
@Component(
        service = {Health.class, HealthService.class},
        immediate = true)
public final class HealthService implements Health {
    private static final long INTERVAL_MILLIS = 2000;

    /** Most checks have ended this long after they were started. */
    private static final long PUBLISH_DELAY_MILLIS = 200;

    /** Gives a run its own thread. */
    private static final Executor RUNS =
            run -> Thread.ofVirtual().name("quorate-health-check").start(Supervised.logged(run));

    /** By service id, because a plugin's {@code hashCode} is plugin code. */
    private final Map<Object, RegisteredCheck> checks = new ConcurrentHashMap<>();

    /** The due runs of built-in checks. They share one thread; if a run blocks it, the thread of the next round takes the rest. */
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

    private final Demands demands;
    private final ScheduledExecutorService timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-health").daemon().factory());

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterStatus status;

    // Guarded by this.
    private @Nullable NodeReport published;
    private @Nullable ClusterStatus publishedTo;

    /** Called by the component runtime. */
    @Activate
    public HealthService(@Reference Demands demands) {
        this.demands = demands;
    }

    @Activate
    void start() {
        var _ = timer.scheduleAtFixedRate(this::runChecks, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        var _ = timer.schedule(this::publish, PUBLISH_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Withdraws the report, which the other nodes would otherwise take for current. */
    @Deactivate
    synchronized void stop() {
        timer.shutdownNow();
        var target = status;
        if (target != null) {
            target.put(NodeReport.KEY, new byte[0]);
        }
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            target = "(!(" + OnDemand.PROPERTY + "=*))")
    void addCheck(HealthCheck check, Map<String, ?> properties) {
        var registered = new RegisteredCheck(check, PluginOrigin.of(check), properties, System::nanoTime);
        checks.put(id(properties), registered);
        registered.startIfDue(RUNS);
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            service = HealthCheck.class,
            target = "(" + OnDemand.PROPERTY + "=*)",
            unbind = "removeCheck")
    void addOnDemand(Map<String, ?> properties) {
        addCheck(new OnDemandCheck(demands, properties), properties);
    }

    void removeCheck(Map<String, ?> properties) {
        var removed = checks.remove(id(properties));
        if (removed != null) {
            removed.unregister();
        }
    }

    private static Object id(Map<String, ?> properties) {
        return Objects.requireNonNull(properties.get("service.id"));
    }

    List<RegisteredCheck> checks() {
        return List.copyOf(checks.values());
    }

    private void runChecks() {
        Executor shared = due::add;
        for (var check : checks.values()) {
            check.startIfDue(check.isBuiltIn() ? shared : RUNS);
        }
        RUNS.execute(() -> {
            for (var run = due.poll(); run != null; run = due.poll()) {
                run.run();
            }
            publish();
        });
    }

    private synchronized void publish() {
        var target = status;
        var results = new ArrayList<CheckResult>();
        for (var check : checks.values()) {
            if (!check.isClean()) {
                results.add(check.result());
            }
        }
        results.sort(Comparator.comparing(CheckResult::name));
        var report = NodeReport.of(results);
        if (target != null && !timer.isShutdown() && (target != publishedTo || !report.equals(published))) {
            target.put(NodeReport.KEY, report.encode());
            published = report;
            publishedTo = target;
        }
    }

    @Override
    public List<CheckResult> local() {
        return checks.values().stream()
                .map(RegisteredCheck::result)
                .sorted(Comparator.comparing(CheckResult::name))
                .toList();
    }

    @Override
    public List<ClusterFinding> cluster() {
        var report = new ClusterReport();
        var own = NodeReport.of(local());
        var values = status;
        var nodes = demands.find(NodeDirectory.class).orElse(null);
        if (values == null || nodes == null) {
            var name = demands.find(NodeIdentity.class).map(NodeIdentity::name).orElse("localhost");
            report.add(name, own);
            report.addGap(
                    name,
                    "the state of the other nodes is unknown, because a service of this node is not running",
                    "see 'quorate bundle list' and the node's log");
            return report.findings();
        }
        var listed = nodes.nodes();
        boolean inRing = listed.stream().anyMatch(ClusterNode::online);
        var inGroup = values.nodes().stream()
                .filter(NodeValues::online)
                .map(NodeValues::nodeId)
                .collect(Collectors.toSet());
        for (var node : listed) {
            if ((node.local() || inGroup.contains(node.nodeId())) && NodeStart.isUnderWay(values, node.nodeId())) {
                report.addGap(
                        node.name(), "the node is still starting", "try again shortly; if this persists, see its log");
                if (!node.local()) {
                    continue; // its report may be that of the previous process
                }
            }
            if (node.local()) {
                report.add(node.name(), own);
            } else if (!inRing) {
                report.addGap(
                        node.name(),
                        "the state is unknown, because the local node is not in a ring",
                        "run 'quorate doctor' there");
            } else if (inGroup.contains(node.nodeId()) && NodeFeatures.lacks(values, node.nodeId(), "health")) {
                report.addWithoutHealth(node.name());
            } else {
                report.addPeer(
                        node,
                        values.value(node.nodeId(), NodeReport.KEY)
                                .filter(value -> value.length > 0 && inGroup.contains(node.nodeId())));
            }
        }
        return report.findings();
    }
}
