package org.quorate.shell.command;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.osgi.service.component.runtime.dto.UnsatisfiedReferenceDTO;
import org.quorate.condition.ClusterSingleton;
import org.quorate.condition.Leadership;
import org.quorate.containment.PluginFaults;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.CommandResult;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;

/** Explains why a bundle or one of its components is inactive. */
@Component(service = BundleDiagnosis.class)
@GogoCommand(scope = "bundle", function = "diag")
public final class BundleDiagnosis {
    /** Installed for its classes only; its activator would open a shell on the node's terminal. */
    private static final String NEVER_STARTED = "org.apache.felix.gogo.jline";

    /** The findings for one bundle, one sentence each. */
    public record Diagnosis(long id, String name, String version, List<String> problems) {
        String text() {
            return name + " " + version + " (bundle " + id + ")"
                    + (problems.isEmpty() ? ": no problems" : "")
                    + problems.stream()
                            .map(problem -> "\n  " + Table.printable(problem))
                            .collect(Collectors.joining())
                    + "\n";
        }
    }

    private final BundleContext context;
    private final ServiceComponentRuntime components;

    /** Called by the component runtime. */
    @Activate
    public BundleDiagnosis(BundleContext context, @Reference ServiceComponentRuntime components) {
        this.context = context;
        this.components = components;
    }

    /** Omits the waiting components of built-in bundles: those of the engines that are not selected always wait. */
    @Descriptor("Explains why bundles or components are inactive")
    public ProgramResult diag() {
        var found = Arrays.stream(context.getBundles())
                .map(bundle -> diagnose(bundle, !BundleSource.isBuiltIn(context, bundle)))
                .filter(diagnosis -> !diagnosis.problems().isEmpty())
                .toList();
        var text = found.stream().map(Diagnosis::text).collect(Collectors.joining());
        return ProgramResult.of(
                CommandResult.OK,
                found.isEmpty()
                        ? "no problems in the installed bundles; 'quorate plugin list' shows JAR files that were refused\n"
                        : text,
                found);
    }

    /** Includes every component that waits. */
    @Descriptor("Explains why a bundle or one of its components is inactive")
    public ProgramResult diag(@Descriptor("id or symbolic name") String bundle) throws CommandFailedException {
        var diagnosis = diagnose(BundleNames.find(context, bundle), true);
        return ProgramResult.of(CommandResult.OK, diagnosis.text(), diagnosis);
    }

    private Diagnosis diagnose(Bundle bundle, boolean withWaiting) {
        var name = String.valueOf(bundle.getSymbolicName());
        var problems = new ArrayList<>(ofState(bundle));
        for (var component : components.getComponentDescriptionDTOs(bundle)) {
            var configurations = components.getComponentConfigurationDTOs(component);
            if (configurations.isEmpty() && withWaiting) {
                problems.add("component " + component.name
                        + (components.isComponentEnabled(component) ? needsSettings(component) : " is disabled"));
            }
            for (var configuration : configurations) {
                if (configuration.state == ComponentConfigurationDTO.FAILED_ACTIVATION) {
                    problems.add(
                            "component " + component.name + " failed to activate: " + cause(configuration.failure));
                } else if (withWaiting) {
                    Arrays.stream(configuration.unsatisfiedReferences)
                            .forEach(reference -> problems.add(waitsFor(component, reference)));
                }
            }
        }
        PluginFaults.last(name)
                .ifPresent(fault -> problems.add("last fault (" + fault.count() + " in total) at "
                        + fault.time().truncatedTo(ChronoUnit.SECONDS) + ": " + fault.description()));
        return new Diagnosis(
                bundle.getBundleId(),
                name,
                bundle.getVersion().toString(),
                problems.stream().distinct().toList());
    }

    private List<String> ofState(Bundle bundle) {
        var headers = bundle.getHeaders("");
        boolean passive =
                headers.get(Constants.FRAGMENT_HOST) != null || NEVER_STARTED.equals(bundle.getSymbolicName());
        return switch (bundle.getState()) {
            case Bundle.INSTALLED ->
                passive && BundleSource.isBuiltIn(context, bundle) // native code for another processor
                        ? List.of()
                        : new MissingRequirements(context).of(bundle);
            case Bundle.RESOLVED ->
                passive
                        ? List.of()
                        : List.of("is stopped, or its activator failed; try quorate bundle start "
                                + bundle.getBundleId());
            case Bundle.STARTING ->
                headers.get(Constants.BUNDLE_ACTIVATIONPOLICY) != null
                        ? List.of()
                        : List.of("is starting: its activator or one of its components has not returned");
            case Bundle.STOPPING -> List.of("is stopping: its activator or one of its components has not returned");
            default -> List.of();
        };
    }

    private static String needsSettings(ComponentDescriptionDTO component) {
        return " waits for the settings of " + String.join(", ", component.configurationPid)
                + "; see 'quorate settings show'";
    }

    private static String waitsFor(ComponentDescriptionDTO component, UnsatisfiedReferenceDTO unsatisfied) {
        var service = Arrays.stream(component.references)
                .filter(reference -> reference.name.equals(unsatisfied.name))
                .map(reference -> reference.interfaceName)
                .findFirst()
                .orElse(unsatisfied.name);
        if (service.equals(Leadership.class.getName())
                || String.valueOf(unsatisfied.target)
                        .contains("osgi.condition.id=" + ClusterSingleton.CONDITION_ID + ")")) {
            return "component " + component.name + " is on standby, because this node is not the leader";
        }
        return "component " + component.name + " waits for a service " + service
                + Optional.ofNullable(unsatisfied.target)
                        .map(filter -> " that matches " + filter)
                        .orElse("");
    }

    /** Returns the innermost cause in a stack trace. */
    private static String cause(String trace) {
        var marker = "Caused by: ";
        return trace.lines()
                .filter(line -> line.startsWith(marker))
                .map(line -> line.substring(marker.length()))
                .reduce((_, inner) -> inner)
                .orElseGet(() -> trace.lines().findFirst().orElse("unknown"));
    }
}
