package org.quorate.ha.manager;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.ha.manager.Order.Kind;
import org.quorate.ha.manager.Site.Standing;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/**
 * Plans for one guest. A guest runs only where its configuration is, so every change of node is an {@link Order}. The master waits for
 * the outcome, and then goes by the location of the configuration, whatever the outcome says.
 */
final class GuestManager {
    private static final String WAITS = "it waits to start: ";

    private final World world;
    private final Placement placement;
    private final Set<String> maintenance;
    private final String service;
    private final ResourceConfig resource;
    private final Site site;
    private final String here;

    /** Plans for a configured guest. */
    GuestManager(World world, Placement placement, Set<String> maintenance, ResourceConfig resource, Site site) {
        this.world = world;
        this.placement = placement;
        this.maintenance = maintenance;
        this.service = resource.id();
        this.resource = resource;
        this.site = site;
        this.here = site.node();
    }

    /**
     * Returns the next assignment.
     *
     * @param failedStop the state {@code error} if a node has repeatedly failed to stop the guest
     */
    Assignment assign(Assignment before, Optional<Assignment> failedStop) {
        if (failedStop.isEmpty() && isUnderWay(before.order())) {
            return before;
        }
        var last = before.order().isPending() ? concluded(before) : before;
        var kind = last.order().kind() == Kind.BACK_OFF ? Kind.BACK_OFF : Kind.STAY;
        var at = last.to(last.state(), here).asked(0).ordered(last.order().at(kind, here));
        boolean starts = resource.requested() == RequestedState.STARTED;
        if (resource.requested() == RequestedState.IGNORED) {
            return fresh(at).to(ServiceState.IGNORED, here).because(resource.error());
        }
        if (here.isEmpty()) {
            return fresh(at)
                    .to(starts ? ServiceState.RECOVERY : ServiceState.STOPPED, "")
                    .because("the guest does not exist; create it, or remove it from HA");
        }
        if (failedStop.isPresent()) {
            return at.to(ServiceState.ERROR, here).because(failedStop.get().problem());
        }
        if (last.state() == ServiceState.ERROR && starts) {
            return at;
        }
        if (site.standing() == Standing.VACATED || !world.node(here).isReady()) {
            return lost(starts || kind == Kind.BACK_OFF ? at : fresh(at));
        }
        if (site.obstacles().containsKey(here)) {
            return at.to(ServiceState.FREEZE, here)
                    .because(here + " cannot manage it: " + site.obstacles().get(here)
                            + "; upgrade that node, or start the plugin");
        }
        var holder = world.holder(service).map(Claim::node).orElse(here);
        if (!world.node(holder).isOnline()) {
            return awaiting(holder, at); // the other end of an interrupted move
        }
        var wish = wish(last);
        at = at.ordered(
                at.order().withRestart(!wish.equals(here) && last.order().restart()));
        if (at.problem().startsWith(WAITS)) {
            at = at.because("");
        }
        return starts
                ? waitOrLeave(start(at, wish))
                : stop(at, wish, before.order().stopSeconds());
    }

    private boolean isUnderWay(Order order) {
        return order.isPending()
                && world.node(order.actor()).isReady()
                && !site.obstacles().containsKey(order.actor())
                && !site.hasCompleted(order.actor(), order)
                && (order.kind() != Kind.RECOVER || site.standing() == Standing.VACATED || here.equals(order.target()));
    }

    /** Ends an order. A node that the operator has requested meanwhile stays in the assignment. */
    private Assignment concluded(Assignment last) {
        var order = last.order();
        var next = last.to(ServiceState.REQUEST_START, last.node().equals(order.target()) ? here : last.node());
        // A node that has just booted may lack its storage. The guest then returns later.
        if (order.kind() == Kind.MOVE
                && last.home().equals(order.target())
                && site.readinessOf(order.target()).isReady()) {
            next = next.withHome("");
        }
        var outcome = site.outcomes().get(order.actor());
        if (here.equals(order.target()) || outcome == null || outcome.id() != order.id()) {
            return next.ordered(order.at(Kind.STAY, here));
        }
        var what = order.kind() == Kind.MOVE ? "the move to " : "the recovery on ";
        return next.ordered(order.at(Kind.BACK_OFF, here))
                .afterTrying(
                        order.kind() == Kind.RECOVER || isStranded()
                                ? with(last.tried(), order.target())
                                : last.tried(),
                        what + order.target() + " failed: " + outcome.problem());
    }

    /** Returns whether the guest is down on a node that refuses to start it. After a failed move, each other node is tried once. */
    private boolean isStranded() {
        return world.node(here).lacksWatchdog()
                && world.report(here, service).filter(Report::isAlive).isEmpty();
    }

    /** Returns the node that a request has put into the assignment; otherwise the guest's own. */
    private String wish(Assignment last) {
        boolean movable = switch (last.state()) {
            case REQUEST_START, STARTED, REQUEST_STOP, STOPPED -> true;
            case RELOCATE, FENCE, RECOVERY, FREEZE, ERROR, IGNORED -> false;
        };
        return movable && last.order().source().equals(here) && placement.isUsable(last.node()) ? last.node() : here;
    }

    private static Assignment fresh(Assignment at) {
        return at.afterTrying(Set.of(), "")
                .ordered(at.order().at(Kind.STAY, at.order().source()).withFailures(0));
    }

    // ---- the node is absent

    private Assignment lost(Assignment at) {
        boolean vacated = site.standing() == Standing.VACATED;
        var report = world.report(here, service);
        boolean mayRun = !vacated
                && (report.filter(Report::isAlive).isPresent()
                        || at.state() != ServiceState.STOPPED && world.hasClaim(here, service));
        boolean stays = resource.requested() == RequestedState.DISABLED
                || resource.requested() == RequestedState.STOPPED && maintenance.contains(here);
        if (stays && !mayRun) {
            return at.to(ServiceState.STOPPED, here);
        }
        return vacated ? recover(at) : awaiting(here, at);
    }

    private Assignment awaiting(String name, Assignment at) {
        var node = world.node(name);
        if (name.equals(here) && site.standing() == Standing.FROZEN) {
            return at.to(ServiceState.FREEZE, name)
                    .because("it waits for " + name
                            + " (shutdown_policy=freeze); to recover it elsewhere, run 'quorate fence ack " + name
                            + "'");
        }
        if (node.presence() != Presence.MISSING) {
            return at.to(ServiceState.FREEZE, name).because("");
        }
        return at.to(ServiceState.FENCE, name)
                .because(
                        world.hasClaim(name, service)
                                ? node.problem()
                                : "the watchdog of " + name + " does not cover this guest, so a fence device is needed;"
                                        + " if you have verified that the node is off, run 'quorate fence ack " + name
                                        + "'");
    }

    private Assignment recover(Assignment at) {
        if (!world.holdOf(service).isEmpty()) {
            return at.to(ServiceState.RECOVERY, here).because(world.holdOf(service));
        }
        var next = at.order().kind() == Kind.BACK_OFF ? at : fresh(at);
        var again = next.afterTrying(Set.of(), next.problem());
        return chooseForRecovery(at.home(), with(next.tried(), here))
                .map(node -> order(Kind.RECOVER, ServiceState.RECOVERY, next, node))
                .or(() -> chooseForRecovery(at.home(), Set.of(here))
                        .map(node -> order(Kind.RECOVER, ServiceState.RECOVERY, again, node)))
                .orElseGet(() ->
                        next.to(ServiceState.RECOVERY, here).because(nowhere("there is no node that may run it")));
    }

    /** The age of the data counts more than load and priorities. */
    private Optional<String> chooseForRecovery(String home, Set<String> excluded) {
        for (var node : site.recoveryOrder()) {
            var others = new TreeSet<>(world.nodes().keySet());
            others.remove(node);
            others.addAll(excluded);
            var chosen = choose(home, "", others);
            if (chosen.isPresent()) {
                return chosen;
            }
        }
        return choose(home, "", excluded);
    }

    // ---- the node is present

    private Assignment stop(Assignment last, String wish, long stopSeconds) {
        var at = last.order().kind() == Kind.BACK_OFF ? last : fresh(last);
        var report = world.report(here, service).orElse(null);
        if (!(report instanceof Report.Stopped)) {
            var problem = report instanceof Report.NotStopped(var reason, var _)
                    ? here + " cannot stop it and will retry: " + reason
                    : at.problem();
            return at.to(ServiceState.REQUEST_STOP, here)
                    .ordered(at.order().withStopSeconds(stopSeconds))
                    .because(problem);
        }
        boolean moves = !wish.equals(here)
                && world.holdOf(service).isEmpty()
                && !site.obstacles().containsKey(wish)
                && placement.permits(service, wish);
        return moves
                ? order(Kind.MOVE, ServiceState.RELOCATE, at.because(""), wish)
                : at.to(ServiceState.STOPPED, here);
    }

    private Assignment start(Assignment last, String wish) {
        var report = world.report(here, service).orElse(null);
        var state = report instanceof Report.Running ? ServiceState.STARTED : ServiceState.REQUEST_START;
        if (!world.holdOf(service).isEmpty()) {
            return last.to(state, here).because(state == ServiceState.STARTED ? "" : world.holdOf(service));
        }
        if (report instanceof Report.NotStarted(var why, var remedy)) {
            return failed(last, here + " cannot start it: " + why, remedy);
        }
        boolean settled = report instanceof Report.Running(var well) && well;
        boolean troubled = last.order().kind() == Kind.BACK_OFF || last.order().failures() > 0;
        var at = troubled && !settled
                ? last
                : fresh(last)
                        .ordered(fresh(last).order().withRestart(last.order().restart()));
        if (report instanceof Report.Unclear(var reason)) {
            return at.to(state, here).because(here + " cannot probe it: " + reason);
        }
        if (at.order().kind() == Kind.BACK_OFF && wish.equals(here) && !isStranded()) {
            return at.to(state, here);
        }
        var home = maintenance.contains(here) && at.home().isEmpty() ? here : at.home();
        boolean returns = placement.isUsable(home)
                && (home.equals(here) || site.readinessOf(home).isReady());
        var excluded = new TreeSet<>(wish.equals(here) ? at.tried() : Set.of());
        excluded.remove(here);
        boolean free = Position.isStarting(at)
                && state != ServiceState.STARTED
                && wish.equals(here)
                && world.scheduler().scheduling().rebalanceOnStart();
        if (free && report == null) {
            return at.to(ServiceState.STOPPED, here); // it stays if the probe finds it running
        }
        var chosen = choose(home, free ? "" : wish, excluded);
        var next = at.withHome(returns ? "" : home);
        if (chosen.isEmpty()
                && state != ServiceState.STARTED
                && placement.sets().forbidding(service, here).isPresent()) {
            return next.to(ServiceState.RECOVERY, here).because(nowhere("there is no node that may run it"));
        }
        if (chosen.isEmpty()) {
            return next.to(state, here).because(troubled ? next.problem() : nowhere("no other node may run it"));
        }
        return chosen.get().equals(here)
                ? next.to(state, here)
                : order(
                        Kind.MOVE,
                        ServiceState.RELOCATE,
                        chosen.get().equals(home) ? at.withHome(home) : next,
                        chosen.get());
    }

    /** Explains a start that has to wait. A long wait ends on a node that has reported no obstacle; no attempt is counted. */
    private Assignment waitOrLeave(Assignment at) {
        var own = site.readinessOf(here);
        if (own.isReady()
                || at.state() != ServiceState.REQUEST_START
                || at.order().isPending()
                || !world.holdOf(service).isEmpty()) {
            return at;
        }
        var waiting = at.because(WAITS + own.obstacle());
        var unready = new TreeSet<>(world.nodes().keySet());
        unready.removeIf(node -> Readiness.READY.equals(site.readiness().get(node)));
        return choose("", "", unready)
                .filter(node -> own.seeksNode() && !unready.contains(node))
                .map(node -> order(Kind.MOVE, ServiceState.RELOCATE, waiting, node))
                .orElse(waiting);
    }

    /** Tries another node or, if there is none, the same one again, until {@code max_relocate} is used up. */
    private Assignment failed(Assignment at, String why, Remedy remedy) {
        var tried = with(at.tried(), here);
        int failures = at.order().failures() + 1;
        var next = at.afterTrying(tried, why).ordered(at.order().withFailures(failures));
        if (remedy == Remedy.NOWHERE || failures > resource.maxRelocate()) {
            return next.to(ServiceState.ERROR, here);
        }
        return choose("", here, tried)
                .map(node -> order(Kind.MOVE, ServiceState.RELOCATE, next, node))
                .orElseGet(() -> order(Kind.RETRY, ServiceState.REQUEST_START, next, here));
    }

    private static Set<String> with(Set<String> nodes, String node) {
        var all = new TreeSet<>(nodes);
        all.add(node);
        return all;
    }

    private Assignment order(Kind kind, ServiceState state, Assignment at, String target) {
        return at.to(state, target).ordered(at.order().towards(kind, world.stamp(), target));
    }

    private Optional<String> choose(String home, String current, Set<String> excluded) {
        var unfit = new TreeSet<>(excluded);
        unfit.addAll(site.obstacles().keySet());
        return placement.choose(service, home, current, unfit);
    }

    /** Adds the obstacles on the usable nodes to a message, each once. */
    private String nowhere(String message) {
        var byReason = new TreeMap<>(site.obstacles())
                .entrySet().stream()
                        .filter(obstacle -> placement.isUsable(obstacle.getKey()))
                        .collect(Collectors.groupingBy(
                                Map.Entry::getValue,
                                TreeMap::new,
                                Collectors.mapping(Map.Entry::getKey, Collectors.joining(", "))));
        return byReason.entrySet().stream()
                .map(reason -> "; " + reason.getValue() + ": " + reason.getKey())
                .collect(Collectors.joining("", message, ""));
    }
}
