package org.quorate.ha.manager;

import java.util.TreeMap;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.ServiceState;

/**
 * The operator's request to disarm HA.
 *
 * @param effective whether the services are suspended; until then, the master completes fences and moves
 */
public record Disarm(DisarmMode mode, boolean effective) {
    /** Returns whether a plan has work that must end before HA is disarmed. */
    static boolean isBusy(Plan plan) {
        return plan.services().values().stream()
                .anyMatch(assignment -> assignment.state() == ServiceState.FENCE
                        || assignment.state() == ServiceState.RELOCATE
                        || assignment.order().isPending());
    }

    /** Returns a plan in which no node acts. Release 0.1.0 knows these states too. */
    Plan suspend(World world, Plan plan) {
        var state = mode == DisarmMode.FREEZE ? ServiceState.FREEZE : ServiceState.IGNORED;
        var services = new TreeMap<String, Assignment>();
        for (var service : world.services()) {
            var last = plan.of(service);
            var site = world.sites().guests().get(service);
            var next = site == null
                    ? last.to(state, world.holder(service).map(Claim::node).orElse(last.node()))
                    : last.to(state, site.node()).ordered(last.order().at(Order.Kind.STAY, site.node()));
            boolean stays = last.state() == ServiceState.ERROR || last.state() == ServiceState.IGNORED;
            services.put(
                    service,
                    stays ? next.to(last.state(), next.node()) : next.asked(0).because(""));
        }
        return plan.with(services).with(new Disarm(mode, true));
    }
}
