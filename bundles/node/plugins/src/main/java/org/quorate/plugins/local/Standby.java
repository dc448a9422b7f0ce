package org.quorate.plugins.local;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.service.condition.Condition;
import org.quorate.condition.ClusterSingleton;
import org.quorate.condition.Leadership;
import org.quorate.condition.WhileQuorate;
import org.quorate.containment.ConditionStates;
import org.quorate.containment.ConditionStates.State;

/** Finds the services that are absent only because this node is not the leader, or is not quorate. */
final class Standby {
    static final List<String> CONDITIONS = List.of(ClusterSingleton.CONDITION_ID, WhileQuorate.CONDITION_ID);

    /** For each condition that held at first, the services that its bundles had registered without a component description. */
    private final Map<String, List<Map<String, Object>>> held = new HashMap<>();

    /** Records the conditions before an exchange. */
    Standby(Collection<Bundle> bundles) {
        for (var condition : CONDITIONS) {
            for (var bundle : bundles) {
                if (ConditionStates.of(bundle, condition).compareTo(State.ACTIVATING) >= 0) {
                    held.computeIfAbsent(condition, _ -> new ArrayList<>())
                            .addAll(Services.registered(bundle)
                                    .filter(service -> !Services.isComponent(service))
                                    .map(Services::properties)
                                    .toList());
                }
            }
        }
    }

    static boolean isActivating(Bundle bundle) {
        return CONDITIONS.stream().anyMatch(condition -> ConditionStates.of(bundle, condition) == State.ACTIVATING);
    }

    /** Returns the conditions that held at first, and for which one of the bundles waits now. */
    List<String> lost(Collection<Bundle> bundles) {
        return held.keySet().stream()
                .filter(condition ->
                        bundles.stream().anyMatch(bundle -> ConditionStates.of(bundle, condition) == State.WAITING))
                .toList();
    }

    /** Returns the services that would appear if the conditions held, including those that depend on such services. */
    List<Map<String, Object>> services(
            List<String> conditions, Collection<Bundle> bundles, List<ComponentState> components) {
        var services = new ArrayList<Map<String, Object>>();
        for (var condition : conditions) {
            var types = condition.equals(ClusterSingleton.CONDITION_ID)
                    ? new String[] {Condition.class.getName(), Leadership.class.getName()}
                    : new String[] {Condition.class.getName()};
            services.add(Map.of(Constants.OBJECTCLASS, types, Condition.CONDITION_ID, condition));
        }
        lost(bundles).forEach(condition -> services.addAll(held.getOrDefault(condition, List.of())));
        var waiting = new ArrayList<>(components);
        waiting.removeIf(component -> component.missing(List.of()).findAny().isEmpty());
        List<ComponentState> satisfied;
        do {
            satisfied = waiting.stream()
                    .filter(component -> component.missing(services).findAny().isEmpty())
                    .toList();
            satisfied.forEach(component -> services.add(component.service()));
        } while (waiting.removeAll(satisfied));
        return services;
    }
}
