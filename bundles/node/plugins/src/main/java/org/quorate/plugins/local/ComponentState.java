package org.quorate.plugins.local;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ReferenceDTO;

/** A snapshot of one configuration of a Declarative Services component. */
record ComponentState(Bundle bundle, ComponentConfigurationDTO dto) {
    private static final int ATTEMPTS = 3;

    /** A reference to services of one interface; the target is a filter, or empty. */
    record Need(String type, String target) {
        boolean isMetBy(Map<String, Object> service) {
            return Services.types(service).anyMatch(type::equals)
                    && (target.isEmpty() || Services.matches(target, service));
        }

        @Override
        public String toString() {
            return (type + " " + target).strip();
        }
    }

    /** Returns the components of the started bundles among these. Runs none of their code. */
    static List<ComponentState> of(BundleContext context, Collection<Bundle> bundles) {
        for (int attempt = 1; ; attempt++) {
            try {
                return read(context, bundles);
            } catch (RuntimeException e) { // a bundle or service can disappear while the runtime describes it
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static List<ComponentState> read(BundleContext context, Collection<Bundle> bundles) {
        return Services.call(
                        context,
                        context.getServiceReference(ServiceComponentRuntime.class),
                        runtime -> bundles.stream()
                                .filter(Bundles::isStarted)
                                .flatMap(bundle -> runtime.getComponentDescriptionDTOs(bundle).stream()
                                        .flatMap(component -> runtime.getComponentConfigurationDTOs(component).stream())
                                        .map(dto -> new ComponentState(bundle, dto)))
                                .toList())
                .orElse(List.of());
    }

    String name() {
        return dto.description.name;
    }

    /** Identifies the configuration across restarts of its bundle. */
    String key() {
        var pid = String.valueOf(dto.properties.get(Constants.SERVICE_PID));
        return bundle.getBundleId() + " " + name()
                + (dto.properties.containsKey("service.factoryPid") ? " " + pid : "");
    }

    boolean isActivating() {
        return dto.description.immediate && dto.state == ComponentConfigurationDTO.SATISFIED;
    }

    boolean isActive() {
        return dto.state == ComponentConfigurationDTO.ACTIVE;
    }

    /** Returns the properties of the service that the component registers when it is satisfied. */
    Map<String, Object> service() {
        var properties = new HashMap<>(dto.properties);
        properties.put(Constants.OBJECTCLASS, dto.description.serviceInterfaces);
        return properties;
    }

    /** Returns whether a change of a service with one of these interfaces can deactivate the component. */
    boolean dependsOn(Set<String> types) {
        return Arrays.stream(dto.description.references)
                .filter(reference -> isMandatory(reference) || reference.policy.equals("static"))
                .anyMatch(reference -> types.contains(reference.interfaceName));
    }

    Stream<Need> mandatory() {
        return Arrays.stream(dto.description.references)
                .filter(ComponentState::isMandatory)
                .map(this::need);
    }

    /** Returns the unsatisfied references that none of these services would satisfy. */
    Stream<Need> missing(Collection<Map<String, Object>> services) {
        return Arrays.stream(dto.description.references)
                .filter(reference ->
                        Arrays.stream(dto.unsatisfiedReferences).anyMatch(open -> open.name.equals(reference.name)))
                .map(this::need)
                .filter(need -> services.stream().noneMatch(need::isMetBy));
    }

    private static boolean isMandatory(ReferenceDTO reference) {
        return reference.cardinality.startsWith("1");
    }

    private Need need(ReferenceDTO reference) {
        return new Need(
                reference.interfaceName,
                Objects.toString(dto.properties.getOrDefault(reference.name + ".target", reference.target), ""));
    }

    /** Describes the root cause of a failed activation. */
    Optional<String> failure() {
        if (dto.state != ComponentConfigurationDTO.FAILED_ACTIVATION) {
            return Optional.empty();
        }
        var lines = String.valueOf(dto.failure).lines().toList();
        var cause = lines.reversed().stream()
                .filter(line -> line.startsWith("Caused by: "))
                .findFirst()
                .map(line -> line.substring("Caused by: ".length()))
                .orElse(lines.isEmpty() ? "an exception" : lines.getFirst());
        return Optional.of("component " + name() + " failed with " + cause);
    }
}
