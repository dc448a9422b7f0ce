package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;

/** Tests JARs against the framework, and exchanges them for the bundles of the same names. Confined to the manager's thread. */
final class Installer {
    private static final Logger LOG = System.getLogger(Installer.class.getName());

    /** How the bundles are exchanged. */
    enum Mode {
        /** Only tests whether the exchange is possible. */
        TRIAL,
        /** Nothing runs yet, and the successors are not started. */
        BEFORE_START,
        /** The successors must provide the services of the old bundles. */
        UPDATE,
        /** The old bundles are withdrawn, so their services may disappear. */
        FALLBACK
    }

    /** The refusal of a JAR that may be accepted when other bundles change. Nothing was stopped. */
    record Unresolved(PluginJar jar, String reason) {}

    private final Exchange.Framework framework;
    private final Bundles bundles;
    private final BuiltIns builtIns;
    private final SwapEvents events;

    Installer(Exchange.Framework framework, BuiltIns builtIns) {
        this.framework = framework;
        this.bundles = framework.bundles();
        this.builtIns = builtIns;
        this.events = new SwapEvents(framework.context());
    }

    /**
     * Installs all JARs together, or none.
     *
     * @return the JARs that prevent the exchange; empty if it took place
     * @throws PluginException if the exchange is impossible, or was rolled back
     */
    List<Unresolved> install(List<PluginJar> jars, Mode mode, Exchange.Commit commit)
            throws PluginException, InterruptedException, IOException {
        var old = jars.stream()
                .flatMap(jar -> bundles.current(jar.name()).stream())
                .toList();
        refuseObstacle(new Exchange(framework, old, List.of()));
        var trial = new LinkedHashMap<Bundle, PluginJar>();
        try {
            for (var jar : jars) {
                trial.put(bundles.install(jar), jar);
            }
            var successors = List.copyOf(trial.keySet());
            var unresolved = unresolved(trial, old);
            if (!unresolved.isEmpty()) {
                return unresolved;
            }
            var exchange = new Exchange(framework, old, successors);
            refuseObstacle(exchange);
            if (mode != Mode.TRIAL) {
                for (var bundle : old) {
                    builtIns.remember(bundle);
                }
                trial.clear();
                long began = System.nanoTime();
                try {
                    run(exchange, mode, commit);
                } catch (PluginException e) {
                    jars.forEach(jar ->
                            events.failed(jar.name(), jar.version().toString(), String.valueOf(e.getMessage()), began));
                    throw e;
                }
                jars.forEach(jar -> logInstalled(jar, old, began));
            }
            return List.of();
        } finally {
            for (var bundle : trial.keySet()) {
                framework.lifecycle().remove(bundle);
            }
        }
    }

    private static void run(Exchange exchange, Mode mode, Exchange.Commit commit)
            throws PluginException, InterruptedException {
        if (mode == Mode.BEFORE_START) {
            exchange.beforeStart();
        } else {
            exchange.run(mode == Mode.UPDATE, commit);
        }
    }

    private List<Unresolved> unresolved(Map<Bundle, PluginJar> trial, List<Bundle> old) {
        var reasons = framework.wiring().resolveOnTrial(trial.keySet());
        var unresolved = new ArrayList<Unresolved>();
        trial.forEach((bundle, jar) -> Optional.ofNullable(reasons.get(bundle))
                .or(
                        () -> old.stream()
                                .filter(replaced -> Bundles.name(replaced).equals(jar.name()))
                                .findFirst()
                                .flatMap(
                                        replaced -> framework.wiring().brokenRequirement(replaced, old, trial.keySet()))
                                .map(
                                        broken -> broken
                                                + ", which this version does not provide; update both bundles together in the deploy directory"))
                .ifPresent(reason -> unresolved.add(new Unresolved(jar, reason))));
        return unresolved;
    }

    private void logInstalled(PluginJar jar, List<Bundle> old, long beganNanos) {
        var replaced = old.stream()
                .filter(bundle -> Bundles.name(bundle).equals(jar.name()))
                .findFirst();
        events.swapped(
                jar.name(), version(replaced.stream().toList()), jar.version().toString(), beganNanos);
        LOG.log(
                Level.INFO,
                "plugin {0} {1}",
                jar,
                replaced.map(bundle -> "replaces version " + bundle.getVersion())
                        .orElse("is installed"));
    }

    private static String version(List<Bundle> bundle) {
        return bundle.isEmpty() ? "" : bundle.getFirst().getVersion().toString();
    }

    private static void refuseObstacle(Exchange exchange) throws PluginException {
        var obstacle = exchange.obstacle();
        if (obstacle.isPresent()) {
            throw new PluginException(obstacle.get());
        }
    }

    /** Removes the managed bundle of a name, and installs the built-in one if there is one. */
    void restore(String name) throws PluginException, InterruptedException {
        var old = bundles.current(name).stream().toList();
        var builtIn = builtIns.find(name);
        var successors =
                builtIn.isPresent() ? List.of(bundles.install(builtIn.get().location(), null)) : List.<Bundle>of();
        framework.wiring().resolveOnTrial(successors);
        long began = System.nanoTime();
        new Exchange(framework, old, successors).force();
        events.swapped(name, version(old), version(successors), began);
        LOG.log(
                Level.INFO,
                "plugin {0} is removed{1}",
                name,
                builtIn.map(own -> "; the built-in version " + own.version() + " is restored")
                        .orElse(""));
    }
}
