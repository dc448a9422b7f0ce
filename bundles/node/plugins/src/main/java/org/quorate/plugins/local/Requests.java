package org.quorate.plugins.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.jar.PluginJar;

/** Applies the installations and removals that a rollout or a command requests. Confined to the manager's thread. */
record Requests(Bundles bundles, BuiltIns builtIns, JarStore store, Installer installer, Reconciler reconciler) {
    private static final Logger LOG = System.getLogger(Requests.class.getName());

    /** Installs a JAR, and stores it when it is healthy. */
    void install(PluginJar jar, Source source, Installer.Mode mode)
            throws PluginException, IOException, InterruptedException {
        try {
            var outdated = reconciler.outdated(jar, source);
            if (outdated.isPresent() && source == Source.CLUSTER) {
                throw new PluginException(outdated.get());
            }
            var running = bundles.unit(jar.name());
            boolean active = !running.isEmpty()
                    && running.stream()
                            .allMatch(bundle -> Bundles.sha256(bundle).equals(jar.sha256())
                                    && (Bundles.isStarted(bundle) || Bundles.isFragment(bundle)));
            // A node that catches up stores a plugin that a product has replaced, because a rollback of the product
            // needs it.
            boolean superseded = source == Source.CLUSTER
                    && mode != Installer.Mode.TRIAL
                    && Products.owner(jar.name(), bundles.all()).isPresent();
            if (!active && !superseded && (jar.isProduct() || !builtIns.isUnused(jar.name()))) {
                replace(jar.name(), Optional.of(jar), mode, () -> store.save(source, jar));
            } else if (mode != Installer.Mode.TRIAL) {
                store.save(source, jar);
            }
            outdated.ifPresent(_ -> LOG.log(
                    Level.WARNING,
                    "plugin {0} is older than the built-in bundle, so it runs only until the node restarts",
                    jar));
        } catch (PluginException e) {
            throw String.valueOf(e.getMessage()).startsWith(jar.toString())
                    ? e
                    : new PluginException(jar + " was refused: " + e.getMessage());
        }
    }

    /** Exchanges the JAR of a rollout, if it runs, for what the node would run without it. */
    void remove(String name, Installer.Mode mode) throws PluginException, IOException, InterruptedException {
        var usable = reconciler.usable(name);
        if (usable.stream()
                .anyMatch(candidate -> candidate.source() == Source.CLUSTER && reconciler.isRunning(candidate))) {
            var next = usable.stream()
                    .filter(candidate -> candidate.source() != Source.CLUSTER)
                    .findFirst();
            if (next.filter(reconciler::isRunning).isEmpty()) {
                replace(name, next.map(Candidate::jar), mode, () -> store.delete(Source.CLUSTER, name));
            }
        }
    }

    /** The single plugins that only the old version of a product contains return in the same exchange. */
    void replace(String name, Optional<PluginJar> successor, Installer.Mode mode, Exchange.Commit commit)
            throws PluginException, IOException, InterruptedException {
        var contained = successor.map(PluginJar::exclusiveParts).orElse(List.of());
        var returning = bundles.current(name).stream()
                .flatMap(head -> Products.superseded(head).stream())
                .filter(single -> !contained.contains(single))
                .flatMap(single -> reconciler.usable(single).stream().limit(1))
                .map(Candidate::jar);
        var jars = Stream.concat(successor.stream(), returning).toList();
        var refusals = installer.change(jars, Optional.of(name).filter(_ -> successor.isEmpty()), mode, commit);
        if (!refusals.isEmpty()) {
            var first = refusals.getFirst();
            throw new PluginException(
                    (first.jar().name().equals(name) ? "" : "the plugin " + first.jar() + " would run again, but ")
                            + first.reason());
        }
    }
}
