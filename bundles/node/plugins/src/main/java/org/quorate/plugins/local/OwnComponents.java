package org.quorate.plugins.local;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;

/**
 * The components of the changed bundles themselves. The component runtime does not report a failure for one that lacks its settings or a
 * service, or whose activation ends before the constructor is called.
 *
 * @param working the names of those that worked before the change
 */
record OwnComponents(BundleContext context, Set<String> working) {
    static OwnComponents workingIn(BundleContext context, List<Bundle> bundles) {
        return new OwnComponents(
                context,
                ComponentState.of(context, bundles).stream()
                        .filter(component -> !ComponentFaults.hasFailed(component) && isSatisfied(component, List.of()))
                        .map(ComponentState::name)
                        .collect(Collectors.toSet()));
    }

    private static boolean isSatisfied(ComponentState component, List<Map<String, Object>> standby) {
        return component.dto().state != ComponentConfigurationDTO.UNSATISFIED_CONFIGURATION
                && component.missing(standby).findAny().isEmpty();
    }

    /**
     * Describes a component that should run and does not. The caller has requested the services of the delayed ones.
     *
     * @param standby the services that wait for leadership or quorum
     */
    Optional<String> inactive(List<Bundle> changed, List<Map<String, Object>> standby) {
        var plugins = changed.stream().filter(Bundles::isManaged).toList();
        var states = ComponentState.of(context, plugins);
        return Stream.concat(
                        names(plugins).stream()
                                .filter(working::contains)
                                .flatMap(name -> lost(name, states, standby).stream()),
                        states.stream()
                                .filter(this::isStuck)
                                .map(component -> "the component " + component.name()
                                        + " was not activated (see the node's log)"))
                .findFirst();
    }

    private static Optional<String> lost(String name, List<ComponentState> states, List<Map<String, Object>> standby) {
        var named = states.stream()
                .filter(component -> component.name().equals(name))
                .toList();
        return named.stream().anyMatch(component -> isSatisfied(component, standby))
                ? Optional.empty()
                : Optional.of("the component " + name + " no longer runs, because it lacks "
                        + named.stream()
                                .flatMap(component -> component.missing(standby))
                                .map(need -> "the service " + need)
                                .findFirst()
                                .orElse("its configuration"));
    }

    private boolean isStuck(ComponentState component) {
        var description = component.dto().description;
        boolean kept = "singleton".equals(description.scope)
                && Boolean.parseBoolean(context.getProperty("ds.delayed.keepInstances"));
        return component.dto().state == ComponentConfigurationDTO.SATISFIED
                && description.factory == null
                && (description.immediate || kept);
    }

    /** Includes the components that have no configuration, and therefore no state. */
    private List<String> names(List<Bundle> bundles) {
        return Services.call(
                        context,
                        context.getServiceReference(ServiceComponentRuntime.class),
                        runtime -> bundles.stream()
                                .flatMap(bundle -> runtime.getComponentDescriptionDTOs(bundle).stream())
                                .filter(description -> description.defaultEnabled)
                                .map(description -> description.name)
                                .toList())
                .orElse(List.of());
    }
}
