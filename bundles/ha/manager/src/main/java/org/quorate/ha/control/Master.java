package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Manager;
import org.quorate.ha.manager.NodeView;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Rebalancer;
import org.quorate.ha.manager.Relocations;
import org.quorate.ha.manager.Request;
import org.quorate.ha.manager.Scheduler;
import org.quorate.ha.manager.Sites;
import org.quorate.ha.manager.World;
import org.quorate.tree.TreeException;

/**
 * Writes the plan and fences nodes while this node is the lowest of those that take part. Two simultaneous masters do no harm, because
 * claims decide where a service may run.
 */
final class Master {
    /** Of two halves that may both be quorate, the one with the lowest node gets this long to fence the other first. */
    static final long LEAD_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long MAX_SILENT_NANOS = Duration.ofSeconds(10).toNanos();

    private static final Duration MEASUREMENT_INTERVAL = Duration.ofSeconds(10);

    private final String self;
    private final HaStore store;
    private final Ports.Host host;
    private final Wanted wanted;
    private final Fences fences;
    private final Ownership ownership;
    private final Heartbeats heartbeats;
    private final Duration expelAfter;
    private final Ports.Guests guests;
    private final SiteSurvey survey;
    private final Absences absences;
    private final Rebalancer rebalancer;
    private final PlanEvents events = new PlanEvents();
    private final Map<String, Long> silentSince = new ConcurrentHashMap<>();

    Master(
            String self,
            Ports ports,
            Wanted wanted,
            Fences fences,
            Ownership ownership,
            Heartbeats heartbeats,
            Settings settings) {
        this.self = self;
        this.store = ports.store();
        this.host = ports.host();
        this.wanted = wanted;
        this.fences = fences;
        this.ownership = ownership;
        this.heartbeats = heartbeats;
        this.expelAfter = settings.lease().silence();
        this.guests = ports.agents().guests();
        this.survey = new SiteSurvey(ports, fences);
        this.absences = new Absences(settings.delays());
        var runtimes = guests;
        this.rebalancer = new Rebalancer(
                Collections.max(List.of(settings.monitor(), MEASUREMENT_INTERVAL)),
                (service, node) -> runtimes.location(service).isEmpty()
                        || runtimes.recoveryObstacle(service, node).isEmpty());
    }

    void follow(Partition partition, Plan plan, Map<String, List<Claim>> claims, StartGate gate, Duration exclusiveFor)
            throws TreeException, InterruptedException {
        long now = host.nanos();
        var nodes = nodes(partition);
        absences.look(nodes, now);
        host.addressesChanged().ifPresent(absences::addressesChanged);
        nodes.forEach((name, node) -> {
            if (node.isOnline()) {
                fences.forget(name);
            }
        });
        if (!isMaster(partition, nodes)) {
            return;
        }
        if (releaseOver(nodes, claims, plan)) {
            // While hundreds of guests are recovered, each poll releases a claim, so planning cannot wait for a poll
            // that does not.
            claims = store.claims();
        }
        lead(partition, plan, claims, nodes, gate, exclusiveFor, now);
    }

    private void lead(
            Partition partition,
            Plan plan,
            Map<String, List<Claim>> claims,
            SortedMap<String, NodeView> nodes,
            StartGate gate,
            Duration exclusiveFor,
            long now)
            throws TreeException, InterruptedException {
        ownership.record(partition);
        boolean waits = wanted.areRulesPending();
        if (!waits) {
            nodes.replaceAll((name, node) -> awaited(name, node, partition, now));
        }
        var next = waits ? plan : replan(plan, world(nodes, claims, gate, sites(partition, claims)));
        var victims = fenced(next, service -> !isUnguarded(service, next, claims));
        if (next.services().values().stream().anyMatch(Assignment::awaitsStart)) {
            // The start rule fences the others, for which a watchdog is no proof.
            gate.unaccounted().stream()
                    .filter(node -> !gate.unseen().contains(node))
                    .forEach(victims::add);
        }
        expelStalled(partition, fenced(next));
        fence(partition, next, nodes, victims, gate, exclusiveFor);
        fenceUnguarded(partition, next, claims);
    }

    private Plan replan(Plan plan, World world) throws TreeException, InterruptedException {
        var requests = new LinkedHashMap<>(store.requests());
        if (!wanted.isCurrent()) { // the timeout of a stop applies only once the requested state is known
            requests.values().removeIf(Request.Stop.class::isInstance);
        }
        var before = plan;
        for (var request : requests.values()) {
            before = Relocations.apply(world, before, request);
        }
        var next = rebalanced(world, Manager.plan(world, before));
        boolean takesOver = !store.master().equals(self);
        if (!next.equals(plan) || takesOver) {
            long version = host.version();
            store.write(next, self);
            if (takesOver) {
                events.reset();
                host.record(Occurrence.of(EventTypes.HA_MASTER, Severity.INFO, self + " is the HA master"));
            }
            events.changed(plan, next, this::proof, host.nanos())
                    .forEach(event -> host.record(event.with("seq", version)));
        }
        for (var path : requests.keySet()) {
            store.remove(path);
        }
        return next;
    }

    private Plan rebalanced(World world, Plan plan) {
        var move = rebalancer.poll(world, plan, host.nanos()).orElse(null);
        if (move == null) {
            return plan;
        }
        host.log(Level.INFO, move.text());
        return Manager.plan(world, Relocations.apply(world, plan, move.request()));
    }

    /** Returns the version of a node's proof of fencing; 0 if there is none, or the node has run since. */
    private long proof(String node) {
        long proof = fences.overUpTo(node);
        return proof >= store.statusVersion(node) ? proof : 0;
    }

    /** A member cannot be fenced, so a stalled node whose services wait for it must leave the ring first. */
    private void expelStalled(Partition partition, Set<String> victims) {
        for (var node : partition.nodes()) {
            var name = node.name();
            if (victims.contains(name)
                    && partition.hasMajorityWithout(node)
                    && fences.isPossible(name)
                    && heartbeats.expire(name, expelAfter)) {
                var reason = "HA on " + name + " has been stalled for " + expelAfter.toSeconds()
                        + " s, so the node is fenced to recover its services; " + heartbeats.remedy(node);
                host.log(Level.ERROR, reason);
                host.expel(node.id(), reason);
            }
        }
    }

    private void fence(
            Partition partition,
            Plan plan,
            Map<String, NodeView> nodes,
            Set<String> victims,
            StartGate gate,
            Duration exclusiveFor)
            throws TreeException, InterruptedException {
        long until = host.nanos();
        if (!partition.hasMajority() && !partition.isExclusive()) {
            if (!partition.hasLowestNode()) {
                until -= LEAD_NANOS;
            } else if (partition.isHalf() && !partition.hasExclusiveRules()) {
                victims.addAll(rivals(plan, nodes));
            }
        }
        for (var node : partition.nodes()) {
            boolean accounted = !gate.unaccounted().contains(node.name());
            if (victims.contains(node.name()) && !fences.confirmEnd(node, exclusiveFor, accounted)) {
                fenceWhenDue(partition, node.name(), until);
            }
        }
    }

    /**
     * Fences a node after its delay; until then, only a power loss ends the wait. The delay starts when the token timeout would have removed
     * the node, so that faster detection does not shorten the pause that a node survives.
     */
    private void fenceWhenDue(Partition partition, String node, long untilNanos) {
        if (heartbeats.isStalled(node) || heartbeats.isStarting(node)) {
            return; // still a member
        }

        if (absences.isOver(
                node, Presence.MISSING, untilNanos - host.earlyDetection().toNanos())) {
            assert partition.quorate() && !node.equals(self) : "only a quorate node fences, and never itself";
            fences.fence(node, partition);
        } else if (absences.isLost(node)) {
            fences.confirmPowerLoss(node);
        }
    }

    /** A watchdog proves nothing about a guest without a claim, so only a device can fence its node. */
    private void fenceUnguarded(Partition partition, Plan plan, Map<String, List<Claim>> claims) {
        long until = host.nanos() - (yields(partition) ? LEAD_NANOS : 0);
        for (var node : fenced(plan, service -> isUnguarded(service, plan, claims))) {
            fenceWhenDue(partition, node, until);
        }
    }

    static boolean yields(Partition partition) {
        return !partition.hasMajority() && !partition.isExclusive() && !partition.hasLowestNode();
    }

    private static boolean isUnguarded(String service, Plan plan, Map<String, List<Claim>> claims) {
        var assignment = plan.services().get(service);
        return assignment != null
                && assignment.order().isOfGuest()
                && claims.getOrDefault(service, List.of()).stream()
                        .noneMatch(claim -> claim.node().equals(assignment.node()));
    }

    /** Returns the nodes that must be fenced before their services can move. */
    static Set<String> fenced(Plan plan) {
        return fenced(plan, _ -> true);
    }

    private static Set<String> fenced(Plan plan, Predicate<String> counts) {
        return plan.services().entrySet().stream()
                .filter(service -> service.getValue().state() == ServiceState.FENCE && counts.test(service.getKey()))
                .map(service -> service.getValue().node())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the nodes that would fence this one for its services unless they are fenced first. Once is enough. A node that never took
     * part, or that left in order, is no rival.
     */
    private List<String> rivals(Plan plan, Map<String, NodeView> nodes) {
        if (plan.services().values().stream().noneMatch(assignment -> assignment.isRunOn(self))) {
            return List.of();
        }
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().presence() == Presence.MISSING)
                .map(Map.Entry::getKey)
                .filter(name -> store.node(name).filter(NodeDocument::active).isPresent())
                .filter(name -> fences.overUpTo(name) < store.statusVersion(name))
                .toList();
    }

    private World world(
            SortedMap<String, NodeView> nodes, Map<String, List<Claim>> claims, StartGate gate, Sites sites) {
        var hold = gate.hold().isEmpty() ? wanted.hold() : gate.obstacle("");
        var scheduler = new Scheduler(store.scheduling(), host::loads);
        return new World(host.stamp(), wanted.resources(), wanted.rules(), nodes, claims, hold, sites, scheduler);
    }

    Absences absences() {
        return absences;
    }

    /** Stops counting absences, because this node has no quorum. */
    void pause() {
        absences.pause();
    }

    /** Returns the configured nodes by name. A node is present if its Quorate process is; ring membership is not enough. */
    SortedMap<String, NodeView> nodes(Partition partition) {
        var nodes = new TreeMap<String, NodeView>();
        for (var node : partition.nodes()) {
            nodes.put(
                    node.name(),
                    store.node(node.name()).map(status -> view(node, status)).orElseGet(() -> silent(node)));
        }
        return nodes;
    }

    /** A member without a status may write one in a moment, or may not run HA at all. */
    private NodeView silent(Partition.Node node) {
        if (!node.online() || host.lacksHa(node.id())) {
            silentSince.remove(node.name());
            return NodeView.silent(Presence.MISSING, "");
        }
        long now = host.nanos();
        return now - silentSince.computeIfAbsent(node.name(), _ -> now) < MAX_SILENT_NANOS
                ? new NodeView(Presence.ONLINE, true, Map.of(), Map.of(), "")
                : NodeView.silent(Presence.MISSING, "");
    }

    private NodeView view(Partition.Node node, NodeDocument status) {
        if (status.active() && node.online()) {
            return new NodeView(
                    Presence.ONLINE, status.ready(), status.reports(), status.answers(), "", status.watchdogProblem());
        }
        var presence = status.active() ? Presence.MISSING : Presence.RESTARTING;
        return new NodeView(presence, false, fences.unfencedReports(node.name()), Map.of(), "");
    }

    private boolean isMaster(Partition partition, Map<String, NodeView> nodes) {
        return partition.nodes().stream()
                .map(Partition.Node::name)
                .filter(name -> nodes.containsKey(name) && nodes.get(name).isReady())
                .findFirst()
                .equals(Optional.of(self));
    }

    /** A restarting node that is overdue counts as missing. */
    private NodeView awaited(String name, NodeView node, Partition partition, long now) {
        return node.presence() == Presence.RESTARTING && absences.isOver(name, Presence.RESTARTING, now)
                        || node.presence() == Presence.MISSING
                ? new NodeView(Presence.MISSING, false, node.reports(), Map.of(), problem(name, partition))
                : node;
    }

    private String problem(String name, Partition partition) {
        if (partition.nodes().stream().anyMatch(node -> node.name().equals(name) && host.lacksHa(node.id()))) {
            return name + " does not run the feature ha; run 'quorate feature enable ha' there";
        }
        if (heartbeats.isStalled(name)) {
            return "HA on " + name
                    + " is stalled, so the service's state is unknown; check the disk and the network of " + name
                    + (fences.hasDevice(name)
                            ? ", or run 'quorate fence reboot -f " + name + "'"
                            : ", or power it off and run 'quorate fence ack " + name + "'");
        }
        return heartbeats.isStarting(name)
                ? name + " has joined and is still starting"
                : fences.problem(name, partition);
    }

    /** Releases the claims of fenced nodes, and of nodes that were removed with their directories. Returns whether there were any. */
    private boolean releaseOver(Map<String, NodeView> nodes, Map<String, List<Claim>> claims, Plan plan)
            throws TreeException, InterruptedException {
        boolean any = false;
        for (var service : claims.entrySet()) {
            for (var claim : service.getValue()) {
                var node = nodes.get(claim.node());
                boolean over = node == null
                        ? !store.nodeDirectories().contains(claim.node())
                        : !node.isOnline() && fences.isVoid(claim) && !isEvidence(service.getKey(), claim, plan);
                if (over) {
                    store.release(service.getKey(), new Place(claim.node(), claim.boot()));
                    heartbeats.progress();
                    any = true;
                }
            }
        }
        return any;
    }

    /** The void claim of a guest's node shows that the fence covered the guest, so it stays until the guest is recovered. */
    private boolean isEvidence(String service, Claim claim, Plan plan) {
        var assignment = plan.services().get(service);
        var location = guests.location(service)
                .orElse(assignment == null ? "" : assignment.order().source());
        return wanted.resources().containsKey(service) && location.equals(claim.node());
    }

    /** Returns the sites of the configured and the claimed guests. */
    Sites sites(Partition partition, Map<String, List<Claim>> claims) {
        var services = new TreeSet<>(wanted.resources().keySet());
        services.addAll(claims.keySet());
        return survey.of(partition, services, claims);
    }

    /** Refuses a request that the next plan would not follow. Any thread. */
    void check(Request request, StartGate gate) throws HaRefusedException {
        var partition = heartbeats.filter(host.partition());
        var claims = store.claims();
        new RequestCheck(store, world(nodes(partition), claims, gate, sites(partition, claims))).check(request);
    }
}
