package org.quorate.shell.command;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.dto.ServiceReferenceDTO;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.quorate.spi.command.CommandFailedException;

/** Refuses the changes after which the operator could not open another shell to undo them. */
public final class Lockout {
    /** The session variable that is true in a session over SSH. */
    public static final String OVER_SSH = ".quorate.ssh";

    private static final String SHELL = "org.quorate.shell";
    private static final String SSH = "org.quorate.shell.ssh";

    /** No reference leads to the component runtime, or to the bundle that restarts the node. */
    private static final Set<String> RUNTIMES = Set.of("org.apache.felix.scr", "org.quorate.node.runtime");

    private static final Set<String> ROOTS = Set.of(SHELL + ".server.ShellServer", BundleCommands.class.getName());
    private static final Set<String> CHECKED =
            Set.of("felix:frameworklevel", "felix:bundlelevel", "scr:disable", "feature:disable");

    private final BundleContext context;
    private final String remedy;
    private final Set<Bundle> bundles = new HashSet<>();
    private final Set<String> components = new HashSet<>();

    /** Follows the references of the shell's components, and of the SSH server's if the session depends on it. */
    private Lockout(BundleContext context, boolean overSsh) {
        this.context = context;
        remedy = overSsh
                ? "because this SSH session needs it; use 'quorate shell' on the node, or 'quorate node restart'"
                : "because the shell needs it; 'quorate node restart' restarts all bundles";
        Stream.of(context.getBundles())
                .filter(bundle -> RUNTIMES.contains(String.valueOf(bundle.getSymbolicName())))
                .forEach(bundles::add);
        new Services(context).find(ServiceComponentRuntime.class).ifPresent(runtime -> {
            var all = runtime.getComponentDescriptionDTOs();
            var pending = new ArrayDeque<ComponentDescriptionDTO>();
            all.stream()
                    .filter(component -> ROOTS.contains(component.name) || (overSsh && isSsh(component)))
                    .forEach(pending::add);
            while (!pending.isEmpty()) {
                var component = pending.remove();
                if (components.add(component.name)) {
                    add(component.bundle.id);
                    neededServices(runtime, component).forEach(service -> {
                        add(service.bundle);
                        all.stream()
                                .filter(other -> other.name.equals(service.properties.get("component.name")))
                                .forEach(pending::add);
                    });
                }
            }
        });
    }

    private void add(long bundleId) {
        Optional.ofNullable(context.getBundle(bundleId)).ifPresent(bundles::add);
    }

    private static boolean isSsh(ComponentDescriptionDTO component) {
        return SSH.equals(component.bundle.symbolicName);
    }

    /** The SSH server runs without its optional services, but then admits nobody. */
    private static Stream<ServiceReferenceDTO> neededServices(
            ServiceComponentRuntime runtime, ComponentDescriptionDTO component) {
        var needed = Stream.of(component.references)
                .filter(reference -> reference.cardinality.startsWith("1") || isSsh(component))
                .map(reference -> reference.name)
                .toList();
        return runtime.getComponentConfigurationDTOs(component).stream()
                .flatMap(configuration -> Stream.of(configuration.satisfiedReferences))
                .filter(reference -> needed.contains(reference.name))
                .flatMap(reference -> Stream.of(reference.boundServices));
    }

    /** Returns if the session can do without the bundle. */
    static void checkStop(CommandSession session, BundleContext context, Bundle bundle) throws CommandFailedException {
        for (var lockout : applicable(session, context)) {
            lockout.refuseIf(bundle::equals);
        }
    }

    /** Checks the commands of other bundles that stop bundles or components. Returns at once for any other command. */
    public static void check(CommandSession session, String command, List<Object> arguments)
            throws CommandFailedException {
        var shell = CHECKED.contains(command) ? FrameworkUtil.getBundle(Lockout.class) : null;
        if (shell != null) {
            for (var lockout : applicable(session, shell.getBundleContext())) {
                lockout.check(command, arguments);
            }
        }
    }

    private static List<Lockout> applicable(CommandSession session, BundleContext context) {
        var local = new Lockout(context, false);
        return Boolean.TRUE.equals(session.get(OVER_SSH)) ? List.of(local, new Lockout(context, true)) : List.of(local);
    }

    private void check(String command, List<Object> arguments) throws CommandFailedException {
        var words = arguments.stream()
                .map(argument -> argument instanceof Bundle bundle
                        ? Long.toString(bundle.getBundleId())
                        : String.valueOf(argument))
                .toList();
        var operands = words.stream().filter(word -> !word.startsWith("-")).toList();
        if (operands.isEmpty()) {
            return;
        }
        var first = operands.getFirst();
        long level = first.matches("\\d{1,9}") ? Long.parseLong(first) : -1;
        switch (command) {
            case "felix:frameworklevel" ->
                refuseIf(bundle ->
                        level > 0 && bundle.adapt(BundleStartLevel.class).getStartLevel() > level);
            case "felix:bundlelevel" -> {
                if (operands.size() == 2
                        && level
                                > context.getBundle(0)
                                        .adapt(FrameworkStartLevel.class)
                                        .getStartLevel()) {
                    refuseIf(BundleNames.find(context, operands.getLast())::equals);
                }
            }
            case "scr:disable" -> { // also takes a part of a name
                if (components.stream()
                        .anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(first.toLowerCase(Locale.ROOT)))) {
                    throw new CommandFailedException(first + " cannot be disabled, " + remedy);
                }
            }
            default ->
                refuseIf(bundle -> !first.equals("core") && feature(bundle).equals(first));
        }
    }

    private static String feature(Bundle bundle) {
        return Objects.requireNonNullElse(bundle.getHeaders("").get("Quorate-Feature"), "")
                .split(";", 2)[0]
                .strip();
    }

    private void refuseIf(Predicate<Bundle> stopped) throws CommandFailedException {
        var needed = bundles.stream()
                .filter(stopped)
                .map(bundle -> String.valueOf(bundle.getSymbolicName()))
                .sorted()
                .findFirst();
        if (needed.isPresent()) {
            throw new CommandFailedException(needed.get() + " cannot be stopped, " + remedy);
        }
    }
}
