package org.quorate.plugins.local;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/** The components of other bundles that depend on exchanged bundles, directly or not, and that worked before the exchange. */
final class Dependents {
    private final List<ComponentState> working;

    /**
     * Selects from the components of all bundles.
     *
     * @param rewired the bundles that restart because they import from the old ones
     * @param standby the services that wait for leadership or quorum; a component that lacks only these counts as working
     */
    Dependents(
            List<ComponentState> components,
            List<Bundle> old,
            List<Bundle> rewired,
            List<Map<String, Object>> standby) {
        var restarting = Stream.concat(old.stream(), rewired.stream()).toList();
        var affected = new LinkedHashSet<ComponentState>();
        var types = new HashSet<String>();
        restarting.stream()
                .flatMap(Services::registered)
                .map(Services::properties)
                .flatMap(Services::types)
                .forEach(types::add);
        while (affected.addAll(components.stream()
                .filter(component -> restarting.contains(component.bundle()) || component.dependsOn(types))
                .toList())) {
            affected.stream()
                    .map(ComponentState::service)
                    .flatMap(Services::types)
                    .forEach(types::add);
        }
        this.working = affected.stream()
                .filter(component -> !old.contains(component.bundle()) && !ComponentFaults.hasFailed(component))
                .filter(component -> component.missing(standby).findAny().isEmpty())
                .toList();
    }

    List<Bundle> bundles() {
        return working.stream().map(ComponentState::bundle).distinct().toList();
    }

    /** Returns whether a service must be activated to test it. Built-in components that were idle stay idle. */
    boolean isTested(ServiceReference<?> service) {
        return working.stream()
                .filter(component -> component.isActive() || !Lifecycle.isOwn(component.bundle()))
                .anyMatch(component -> component.bundle().equals(service.getBundle())
                        && component.name().equals(service.getProperty("component.name")));
    }

    /** Describes a dependent whose activation has failed. */
    Optional<String> failed(List<ComponentState> components) {
        return among(components)
                .flatMap(component -> component.failure().map(failure -> breaks(component.bundle(), failure)).stream())
                .findFirst();
    }

    /** Returns the bundle of an immediate dependent that has all its services, but does not run. */
    Optional<Bundle> stalled(List<ComponentState> components) {
        return among(components)
                .filter(component -> component.isActivating()
                        || (component.dto().description.immediate
                                && component.failure().isPresent()))
                .map(ComponentState::bundle)
                .findFirst();
    }

    /** Describes a dependent that lacks a service. */
    Optional<String> unsatisfied(List<ComponentState> components, List<Map<String, Object>> standby) {
        return among(components)
                .flatMap(component -> component.missing(standby).map(need -> lacks(component, need)))
                .findFirst();
    }

    /** Describes a dependent with a mandatory reference that will be lost. */
    Optional<String> needing(Predicate<ComponentState.Need> lost) {
        return working.stream()
                .flatMap(component -> component.mandatory().filter(lost).map(need -> lacks(component, need)))
                .findFirst();
    }

    private Stream<ComponentState> among(List<ComponentState> components) {
        var keys = working.stream().map(ComponentState::key).collect(Collectors.toSet());
        return components.stream().filter(component -> keys.contains(component.key()));
    }

    private static String lacks(ComponentState component, ComponentState.Need need) {
        return breaks(
                component.bundle(),
                "component " + component.name() + " needs the service " + need
                        + ", which no bundle provides after this change");
    }

    static String breaks(Bundle dependent, String problem) {
        return "it breaks " + Bundles.describe(dependent) + ": " + problem
                + (Bundles.isManaged(dependent) ? "; first update or remove " + Bundles.pluginName(dependent) : "");
    }
}
