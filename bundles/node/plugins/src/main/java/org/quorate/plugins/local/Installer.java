package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;

/** Tests JARs and products against the framework, and exchanges them for those of the same names. Confined to the manager's thread. */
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
        /** Services may disappear, unless the configuration or another bundle uses them. */
        REDUCE,
        /** The old bundles cannot stay, so any service may disappear. */
        FALLBACK
    }

    /** The refusal of a JAR that may be accepted when other bundles change. Nothing was stopped. */
    record Unresolved(PluginJar jar, String reason) {}

    private final Exchange.Framework framework;
    private final Bundles bundles;
    private final BuiltIns builtIns;
    private final Products products;
    private final SwapEvents events;

    Installer(Exchange.Framework framework, BuiltIns builtIns) {
        this.framework = framework;
        this.bundles = framework.bundles();
        this.builtIns = builtIns;
        this.products = new Products(framework.context(), bundles, builtIns);
        this.events = new SwapEvents(framework.context());
    }

    /** Installs all JARs together, or none. */
    List<Unresolved> install(List<PluginJar> jars, Mode mode, Exchange.Commit commit)
            throws PluginException, InterruptedException, IOException {
        return change(jars, Optional.empty(), mode, commit);
    }

    /**
     * Installs JARs and removes a plugin in one exchange. A built-in bundle that the plugin has replaced is restored.
     *
     * @return the JARs that prevent the exchange; empty if it took place
     * @throws PluginException if the exchange is impossible, or was rolled back
     */
    List<Unresolved> change(List<PluginJar> jars, Optional<String> removed, Mode mode, Exchange.Commit commit)
            throws PluginException, InterruptedException, IOException {
        var leaving = removed.map(bundles::unit).orElse(List.of());
        var old = Stream.concat(leaving.stream(), jars.stream().flatMap(jar -> replacedBy(jar).stream()))
                .distinct()
                .toList();
        for (var jar : jars) {
            products.check(jar, old);
        }
        refuse(new Exchange(framework, old, List.of()).obstacle());
        var trial = new ArrayList<Bundle>();
        try {
            for (var jar : jars) {
                var head = bundles.install(jar);
                trial.add(head);
                for (var part : jar.parts()) {
                    // The bundles of some features are not installed yet while the node starts.
                    if (mode == Mode.BEFORE_START ? part.features().isEmpty() : Products.isWanted(part)) {
                        trial.add(bundles.install(head, jar, part));
                    }
                }
            }
            var restored = removed.isPresent() ? installBuiltIn(removed.get()) : List.<Bundle>of();
            trial.addAll(restored);
            var unresolved = unresolved(jars, trial, old);
            if (!unresolved.isEmpty()) {
                return unresolved;
            }
            refuse(framework
                    .wiring()
                    .brokenRequirement(leaving, old, trial)
                    .map(broken -> broken + " from it; remove that plugin first"));
            var exchange = new Exchange(framework, old, List.copyOf(trial));
            refuse(exchange.obstacle());
            if (mode != Mode.BEFORE_START && mode != Mode.FALLBACK) {
                refuse(exchange.inUse());
            }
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
                removed.ifPresent(name -> logRemoved(name, leaving, restored, began));
                jars.forEach(jar -> logInstalled(jar, old, began));
            }
            return List.of();
        } finally {
            discard(trial);
        }
    }

    /** Adds parts to a running product, after the node has enabled their features. */
    void add(Bundle head, PluginJar product, List<PluginJar.Part> parts) throws PluginException, InterruptedException {
        var trial = new ArrayList<Bundle>();
        try {
            for (var part : parts) {
                trial.add(bundles.install(head, product, part));
            }
            refuse(unresolved(List.of(product), trial, List.of()).stream()
                    .map(Unresolved::reason)
                    .findFirst());
            var exchange = new Exchange(framework, List.of(), List.copyOf(trial));
            trial.clear();
            exchange.run(false, () -> {});
        } finally {
            discard(trial);
        }
    }

    private void discard(List<Bundle> trial) throws InterruptedException {
        for (var bundle : trial.reversed()) {
            framework.lifecycle().remove(bundle);
        }
    }

    /** A product also takes the place of the single plugins that it contains. */
    private List<Bundle> replacedBy(PluginJar jar) {
        return Stream.concat(Stream.of(jar.name()), jar.exclusiveParts().stream())
                .flatMap(name -> bundles.unit(name).stream())
                .toList();
    }

    private static void run(Exchange exchange, Mode mode, Exchange.Commit commit)
            throws PluginException, InterruptedException {
        switch (mode) {
            case BEFORE_START -> exchange.beforeStart();
            case FALLBACK -> exchange.undo(commit);
            default -> exchange.run(mode == Mode.UPDATE, commit);
        }
    }

    private List<Unresolved> unresolved(List<PluginJar> jars, List<Bundle> trial, List<Bundle> old) {
        var reasons = framework.wiring().resolveOnTrial(trial, old);
        var unresolved = new ArrayList<Unresolved>();
        for (var jar : jars) {
            var replaced = replacedBy(jar).stream().filter(old::contains).toList();
            reasons.entrySet().stream()
                    .filter(reason -> Bundles.sha256(reason.getKey()).equals(jar.sha256()))
                    .findFirst()
                    .map(reason -> (jar.isProduct() ? "bundle " + Bundles.describe(reason.getKey()) + ": " : "")
                            + reason.getValue())
                    .or(
                            () -> framework
                                    .wiring()
                                    .brokenRequirement(replaced, old, trial)
                                    .map(
                                            broken -> broken
                                                    + ", which this version does not provide; install both in one product archive, or remove that plugin first"))
                    .ifPresent(reason -> unresolved.add(new Unresolved(jar, reason)));
        }
        return unresolved;
    }

    private void logInstalled(PluginJar jar, List<Bundle> old, long beganNanos) {
        var replaced = version(old.stream()
                .filter(bundle -> Bundles.name(bundle).equals(jar.name()))
                .toList());
        events.swapped(jar.name(), replaced, jar.version().toString(), beganNanos);
        LOG.log(
                Level.INFO,
                "plugin {0} {1}",
                jar,
                replaced.isEmpty() ? "is installed" : "replaces version " + replaced);
    }

    private void logRemoved(String name, List<Bundle> old, List<Bundle> builtIn, long beganNanos) {
        events.swapped(name, version(old), version(builtIn), beganNanos);
        LOG.log(
                Level.INFO,
                "plugin {0} is removed{1}",
                name,
                builtIn.isEmpty() ? "" : "; the built-in version " + version(builtIn) + " is restored");
    }

    private static String version(List<Bundle> bundle) {
        return bundle.isEmpty() ? "" : bundle.getFirst().getVersion().toString();
    }

    private static void refuse(Optional<String> reason) throws PluginException {
        if (reason.isPresent()) {
            throw new PluginException(reason.get());
        }
    }

    private List<Bundle> installBuiltIn(String name) throws PluginException {
        var builtIn = builtIns.find(name);
        return builtIn.isPresent() ? List.of(bundles.install(builtIn.get().location(), null)) : List.of();
    }

    /** Removes the managed bundles of a name without any check, and installs the built-in one if there is one. */
    void restore(String name) throws PluginException, InterruptedException {
        var old = bundles.unit(name);
        var successors = installBuiltIn(name);
        framework.wiring().resolveOnTrial(successors, old);
        long began = System.nanoTime();
        new Exchange(framework, old, successors).force();
        logRemoved(name, old, successors, began);
    }
}
