package org.quorate.ha.manager;

import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** Makes a plan from the one before and what is known now. */
public final class Manager {
    private final World world;
    private final Plan before;
    private final Set<String> maintenance;
    private final Placement placement;

    private Manager(World world, Plan before) {
        this.world = world;
        this.before = before;
        this.maintenance = world.maintenance(before);
        this.placement = Placement.of(world, before);
    }

    /** The same plan if nothing is to be changed. */
    public static Plan plan(World world, Plan before) {
        if (before.isDisarmed()) {
            return before.disarm().orElseThrow().suspend(world, before);
        }
        var manager = new Manager(world, before);
        var services = new TreeMap<String, Assignment>();
        for (var service : world.services()) {
            var next = manager.assign(service);
            services.put(service, next);
            if (next.state() != ServiceState.STOPPED) { // a stop frees the node from the next plan on
                manager.placement.put(service, Position.of(world, service, next));
            }
        }
        var next = before.with(services);
        return before.disarm()
                .filter(_ -> !Disarm.isBusy(next))
                .map(disarm -> disarm.suspend(world, next))
                .orElse(next);
    }

    /**
     * Plans for a guest.
     *
     * @param site null if this node has no runtime for the guest
     */
    private Assignment guest(String service, @Nullable ResourceConfig resource, @Nullable Site site) {
        var last = before.of(service);
        if (resource == null) { // it keeps running, and its node releases the claim
            return Assignment.NEW
                    .to(ServiceState.IGNORED, holder(service))
                    .ordered(last.order().at(Order.Kind.STAY, holder(service)));
        }
        if (site == null) {
            return last.to(last.state() == ServiceState.FENCE ? ServiceState.FREEZE : last.state(), last.node())
                    .because("the master has no plugin for services of type '" + resource.type() + "'");
        }
        return new GuestManager(world, placement, maintenance, resource, site).assign(last, failedStop(service));
    }

    private Assignment assign(String service) {
        var resource = Optional.ofNullable(world.resources().get(service));
        var site = world.sites().guests().get(service);
        if (site != null || before.of(service).order().isOfGuest()) {
            return guest(service, resource.orElse(null), site);
        }
        var requested = resource.map(ResourceConfig::requested).orElse(RequestedState.DISABLED);
        return switch (requested) {
            case IGNORED ->
                Assignment.NEW
                        .to(ServiceState.IGNORED, holder(service))
                        .because(resource.orElseThrow().error());
            case STOPPED, DISABLED -> stop(service);
            case STARTED -> start(service, resource.orElseThrow());
        };
    }

    private String holder(String service) {
        return world.holder(service).map(Claim::node).orElse("");
    }

    private Assignment stop(String service) {
        var failed = failedStop(service);
        if (failed.isPresent()) {
            return failed.get();
        }
        var holder = holder(service);
        if (holder.isEmpty()) {
            return Assignment.NEW.to(ServiceState.STOPPED, before.of(service).node());
        }
        var problem = world.node(holder).isOnline()
                ? notStopped(service, holder)
                : holder + " owns it and is unreachable; it will be stopped when that node returns";
        return Assignment.NEW.to(ServiceState.REQUEST_STOP, holder).because(problem);
    }

    private String notStopped(String service, String holder) {
        var retries = holder + " cannot stop it and will retry: ";
        return switch (world.report(holder, service).orElse(null)) {
            case Report.NotStopped(var reason, var _) -> retries + reason;
            case Report.Unclear(var reason) -> retries + reason; // as release 0.1.0 reports it
            case null, default -> "";
        };
    }

    /** Returns the state {@code error} if a node has repeatedly failed to stop the service. The node keeps its claim. */
    private Optional<Assignment> failedStop(String service) {
        for (var node : world.nodes().keySet()) {
            if (world.node(node).isOnline()
                    && world.report(node, service).orElse(null) instanceof Report.NotStopped(var reason, int attempts)
                    && attempts >= Report.NotStopped.MAX_ATTEMPTS) {
                var problem = node + " cannot stop it: " + reason + "; it may still be running there."
                        + " Repair the cause, or fence the node with 'quorate fence reboot -f " + node + "'";
                return Optional.of(Assignment.NEW.to(ServiceState.ERROR, node).because(problem));
            }
        }
        return Optional.empty();
    }

    private Assignment start(String service, ResourceConfig resource) {
        var last = before.of(service);
        var holder = holder(service);
        var absent = absentHost(service, holder);
        if (!absent.isEmpty()) {
            var has = world.node(absent);
            var state = has.presence() == Presence.RESTARTING ? ServiceState.FREEZE : ServiceState.FENCE;
            return last.to(state, absent).asked(0).because(has.problem());
        }
        var failed = failedStop(service);
        if (failed.isPresent()) {
            return failed.get();
        }
        if (last.state() == ServiceState.ERROR) {
            return last.node().isEmpty() || !holder.isEmpty()
                    ? last
                    : last.to(ServiceState.ERROR, "")
                            .because(last.node()
                                    + " failed to stop it earlier; set its state to disabled, then to started");
        }
        if (!world.holdOf(service).isEmpty()) {
            return held(service, holder, last);
        }
        if (!last.node().isEmpty()
                && world.report(last.node(), service).orElse(null) instanceof Report.NotStarted(var why, var remedy)) {
            return elsewhere(service, resource, last, last.node() + " cannot start it: " + why, remedy);
        }
        if (holder.isEmpty()) {
            if (Position.isStarting(last) && world.scheduler().scheduling().rebalanceOnStart()) {
                last = last.to(last.state(), "");
            }
            var asked = last.question() == 0 ? last.asked(world.stamp()) : last;
            var unsure = unsure(service, asked.question());
            if (!unsure.isEmpty()) {
                return asked.to(ServiceState.RECOVERY, last.node()).because(unsure);
            }
            var runs = world.running(service);
            return runs.isEmpty()
                    ? place(service, asked)
                    : asked.to(ServiceState.REQUEST_START, runs); // who has it without a claim makes one first
        }
        return place(service, last.asked(0));
    }

    /** Returns an absent node on which the service may be running, with a claim or without; empty if there is none. */
    private String absentHost(String service, String holder) {
        if (!holder.isEmpty() && !world.node(holder).isOnline()) {
            return holder;
        }
        return isRunning(service, holder) ? "" : world.strandedOn(service);
    }

    private boolean isRunning(String service, String node) {
        return world.report(node, service).orElse(null) instanceof Report.Running;
    }

    /** Leaves a service where it is, because it could not be started anywhere else. */
    private Assignment held(String service, String holder, Assignment last) {
        var next = last.asked(0);
        if (holder.isEmpty()) {
            return next.to(ServiceState.RECOVERY, last.node()).because(world.holdOf(service));
        }
        return isRunning(service, holder)
                ? next.to(ServiceState.STARTED, holder).because("")
                : next.to(ServiceState.REQUEST_START, holder).because(world.holdOf(service));
    }

    /** Somebody may have started it by hand, or its machine did at its boot: first all look whether it runs there. */
    private String unsure(String service, long question) {
        for (var name : world.ready()) {
            if (world.report(name, service).orElse(null) instanceof Report.Unclear(var reason)) {
                return name + " may be running it, but its probe failed: " + reason;
            }
            if (!world.hasAnswered(name, service, question)) {
                return name + " has not yet reported whether it runs the service";
            }
        }
        return "";
    }

    private Assignment elsewhere(String service, ResourceConfig resource, Assignment last, String why, Remedy remedy) {
        var tried = new TreeSet<>(last.tried());
        tried.add(last.node());
        return remedy == Remedy.NOWHERE || tried.size() > resource.maxRelocate()
                ? Assignment.of(ServiceState.ERROR, tried, why)
                : place(service, last.afterTrying(tried, why));
    }

    /** Finds the node for a service that is, or was, where {@code last} says. */
    private Assignment place(String service, Assignment last) {
        var runs = world.running(service);
        boolean settled = world.report(runs, service).orElse(null) instanceof Report.Running(var well) && well;
        var next = settled || last.tried().isEmpty() ? last.afterTrying(Set.of(), "") : last;
        var current = Stream.of(next.node(), holder(service), runs)
                .filter(world.ready()::contains)
                .findFirst()
                .orElse("");
        var home = maintenance.contains(current) && next.home().isEmpty() ? current : next.home();
        boolean returns = placement.isUsable(home);
        var chosen = placement.choose(service, home, current, next.tried());
        return chosen.map(node -> on(service, node, next.withHome(returns ? "" : home)))
                .orElseGet(() -> nowhere(service, next.withHome(home)));
    }

    private Assignment nowhere(String service, Assignment next) {
        if (!next.tried().isEmpty()) {
            return Assignment.of(ServiceState.ERROR, next.tried(), next.problem());
        }
        var holder = holder(service);
        if (world.node(holder).lacksWatchdog() && !isRunning(service, holder)) {
            return next.to(ServiceState.REQUEST_START, holder).because("no other node may run it");
        }
        return holder.isEmpty()
                ? next.to(ServiceState.RECOVERY, "").because("there is no node that may run it")
                : next.to(ServiceState.STARTED, holder).because("no other node may run it");
    }

    private Assignment on(String service, String node, Assignment next) {
        var holder = holder(service);
        if (!holder.isEmpty() && !holder.equals(node)) {
            var stuck = notStopped(service, holder);
            return next.to(ServiceState.RELOCATE, node).because(stuck.isEmpty() ? next.problem() : stuck);
        }
        if (world.report(node, service).orElse(null) instanceof Report.NotStopped) {
            return next.to(ServiceState.REQUEST_START, node).because(notStopped(service, node));
        }
        boolean runs = holder.equals(node) && isRunning(service, node);
        return next.to(runs ? ServiceState.STARTED : ServiceState.REQUEST_START, node);
    }
}
