package org.quorate.ha.control;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaActivity.Arming;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Disarm;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Report;

/** Builds what {@code ha:status} shows. Thread safe. */
record StatusView(
        String self,
        Ports ports,
        Wanted wanted,
        Master master,
        Fences fences,
        Ownership ownership,
        Heartbeats heartbeats) {
    HaStatus status(StartGate gate, String ownWatchdogProblem) {
        if (!ownership.problem().isEmpty()) {
            var services = wanted.resources().values().stream()
                    .map(resource -> new HaService(
                            resource.id(),
                            ServiceState.IGNORED,
                            "",
                            resource.requested(),
                            "belongs to another cluster"))
                    .toList();
            return new HaStatus(self, nodes(Plan.NONE), services, problem(ownership.problem(), Map.of()));
        }
        var plan = ports.store().plan();
        var name = ports.store().master();
        var watchdogs = new TreeMap<String, String>();
        if (!name.isEmpty() && !plan.services().isEmpty()) { // otherwise the nodes do not update their status
            master.nodes(partition()).forEach((node, view) -> watchdogs.put(node, view.watchdogProblem()));
        }
        watchdogs.put(self, ownWatchdogProblem);
        watchdogs.values().removeIf(String::isEmpty);
        if (name.isEmpty()) {
            return new HaStatus("", List.of(), List.of(), problem("", watchdogs)); // HA is not in use
        }
        var services = plan.services().entrySet().stream()
                .map(entry -> service(entry.getKey(), entry.getValue(), gate, watchdogs.keySet()))
                .toList();
        return new HaStatus(name, nodes(plan), services, problem(obstacle(plan, gate), watchdogs));
    }

    private Partition partition() {
        return heartbeats.filter(ports.host().partition());
    }

    private String obstacle(Plan plan, StartGate gate) {
        if (!partition().quorate()) {
            return HaStatus.STALE;
        }
        if (heartbeats.isStalled(self)) {
            return HaStatus.STALLED;
        }
        return plan.disarm().isEmpty()
                ? gate.hold()
                : "HA is " + activity().describeArming() + "; run 'quorate ha arm' to resume it";
    }

    HaActivity activity() {
        var plan = ports.store().plan();
        var partition = partition();
        var guests = new TreeSet<String>();
        var moves = new TreeMap<String, HaActivity.Move>();
        plan.services().forEach((id, assignment) -> {
            var order = assignment.order();
            if (order.isOfGuest()) {
                guests.add(id);
            }
            if (order.kind() == Order.Kind.MOVE) {
                moves.put(id, new HaActivity.Move(order.source(), order.target(), !order.restart()));
            }
        });
        return new HaActivity(
                !partition.quorate() || heartbeats.isStalled(self),
                arming(plan, partition),
                plan.disarm().map(Disarm::mode),
                guests,
                moves);
    }

    /** Returns the managed services that may be running on a node. */
    List<String> servicesOn(String node, StartGate gate) {
        if (!ownership.problem().isEmpty()) {
            return List.of();
        }
        var partition = partition();
        boolean unaccounted = gate == StartGate.OPEN // not evaluated yet
                ? !partition.hasMajority()
                        && partition.nodes().stream()
                                .anyMatch(each -> each.name().equals(node) && !each.member())
                : gate.unaccounted().contains(node);
        var reports = ports.store().node(node).map(NodeDocument::reports).orElse(Map.of());
        var services = new TreeSet<>(fences.unfencedReports(node).keySet());
        ports.store().claims().forEach((id, claims) -> {
            // A stopped guest keeps its claim.
            boolean stopped = reports.get(id) instanceof Report.Stopped && requested(id) != RequestedState.STARTED;
            if (!stopped && claims.stream().anyMatch(claim -> claim.node().equals(node) && !fences.isVoid(claim))) {
                services.add(id);
            }
        });
        wanted.resources().keySet().stream()
                .filter(id -> unaccounted && requested(id) == RequestedState.STARTED)
                .forEach(services::add);
        services.removeIf(id -> requested(id) == RequestedState.IGNORED);
        return List.copyOf(services);
    }

    private RequestedState requested(String service) {
        var resource = wanted.resources().get(service);
        return resource == null ? RequestedState.DISABLED : resource.requested();
    }

    private Arming arming(Plan plan, Partition partition) {
        if (plan.disarm().isEmpty()) {
            return plan.services().isEmpty() ? Arming.STANDBY : Arming.ARMED;
        }
        boolean waits = partition.nodes().stream()
                .filter(Partition.Node::online)
                .flatMap(node -> ports.store().node(node.name()).stream())
                .anyMatch(status -> status.active() && status.guests().mode() != GuestStatus.Mode.DISARMED);
        return plan.isDisarmed() && !waits ? Arming.DISARMED : Arming.DISARMING;
    }

    private String problem(String first, Map<String, String> watchdogs) {
        var unusable = watchdogs.entrySet().stream()
                .map(node ->
                        node.getKey() + " takes no services, because its watchdog is unusable: " + node.getValue());
        return Stream.concat(Stream.of(first, wanted.problem()), unusable)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private List<HaNode> nodes(Plan plan) {
        var fenced = Master.fenced(plan);
        var devices = new HashSet<>(ports.devices().nodes());
        var failing = ports.devices().failing();
        // A node often cannot reach its own BMC, which the others can.
        boolean allFail = failing.containsAll(devices);
        devices.removeIf(node -> failing.contains(node) && (allFail || !node.equals(self)));
        return master.nodes(partition()).entrySet().stream()
                .map(node -> {
                    var name = node.getKey();
                    var present = plan.maintenance().contains(name) ? HaNode.State.MAINTENANCE : HaNode.State.ONLINE;
                    var absent = fenced.contains(name) ? HaNode.State.FENCE : HaNode.State.UNKNOWN;
                    var withoutDevice = hasWatchdog(name) ? HaNode.Fencing.WATCHDOG : HaNode.Fencing.NONE;
                    return new HaNode(
                            name,
                            node.getValue().isOnline() ? present : absent,
                            devices.contains(name) ? HaNode.Fencing.DEVICE : withoutDevice);
                })
                .toList();
    }

    /** An idle node arms its watchdog before it starts a service. */
    private boolean hasWatchdog(String node) {
        return fences.end(node) > 0
                || ports.store()
                        .node(node)
                        .map(NodeDocument::startup)
                        .filter(idle -> idle.lease() > 0 && idle.mayRun().isEmpty())
                        .isPresent();
    }

    private HaService service(String id, Assignment assignment, StartGate gate, Set<String> withoutWatchdog) {
        var problem = assignment.problem();
        if (assignment.state() == ServiceState.REQUEST_START && withoutWatchdog.contains(assignment.node())) {
            problem = "waiting for the watchdog of " + assignment.node() + (problem.isEmpty() ? "" : "; " + problem);
        }
        if (problem.isEmpty()
                && assignment.state() == ServiceState.REQUEST_START
                && !assignment.node().equals(gate.elsewhere().get(id))) {
            problem = gate.obstacle(id);
        }
        return new HaService(id, assignment.state(), assignment.node(), requested(id), problem);
    }
}
