package org.quorate.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.lifecycle.NodeLifecycle.Omissions;
import org.quorate.node.runtime.feature.FeatureBundles;
import org.quorate.node.runtime.feature.FeatureException;
import org.quorate.node.runtime.feature.FeatureIndex.Jar;
import org.quorate.node.runtime.feature.FeatureIndex.Phase;
import org.quorate.node.runtime.feature.FeatureSelection;

/** Starts the selected features: first the core, then the other services, then the network servers, and the plugins last. */
final class FeatureBoot {
    private static final Logger LOG = Logger.getLogger(FeatureBoot.class.getName());

    /** Must precede Declarative Services, to which it relays the configurations. */
    private static final String RUNTIME = "org.quorate.node.runtime";

    private final NodeOptions options;
    private final FeatureBundles bundles;
    private final PluginBoot plugins;
    private final NodeLifecycle lifecycle = NodeLifecycle.current();

    FeatureBoot(BundleContext context, NodeOptions options) {
        this.options = options;
        this.bundles = new FeatureBundles(context);
        this.plugins = new PluginBoot(context);
    }

    /** Returns when all bundles have started or failed. A failure is logged. */
    void start(FeatureSelection selection) throws FeatureException, BundleException {
        var features = selection.enabled();
        FeatureBundles.setRunning(features);
        var obstacles = new HashMap<String, String>();
        for (var name : selection.index().features().keySet()) {
            selection.obstacle(name).ifPresent(reason -> obstacles.put(name, reason));
        }
        lifecycle.setOmissions(new Omissions(obstacles, Set.of()));
        LOG.info("features: " + String.join(", ", features));
        selection.warnings().forEach(LOG::warning);
        if (features.contains("ipc") && !options.hasOwnRing()) {
            LOG.info("ipc: only pve2 is served, because corosync's sockets need a node that runs its own ring");
        }
        if (!features.contains("plugins")) {
            warnAboutPlugins(options.home().deploy());
            warnAboutPlugins(options.home().root().resolve("state/local-plugins"));
        }
        var jars = new ArrayList<>(selection.jars());
        var servers = jars.stream().filter(jar -> jar.phase() == Phase.LATE).toList();
        jars.removeAll(servers);

        // All services are installed at once, because a store plugin starts with the core and may import any library.
        var services = bundles.install(jars);
        for (var first : List.of(RUNTIME, PluginBoot.MANAGER)) {
            services.stream()
                    .filter(bundle -> first.equals(bundle.getSymbolicName()))
                    .forEach(FeatureBoot::startLogged);
        }
        plugins.installed();
        for (var phase : List.of(Phase.EARLY, Phase.NORMAL)) {
            for (int i = 0; i < jars.size(); i++) {
                if (jars.get(i).phase() == phase) {
                    start(services.get(i));
                }
            }
        }
        lifecycle.enter(NodeLifecycle.Phase.STARTING_SERVERS);
        LOG.info("all services have started");

        if (!servers.isEmpty() && !NodeProgram.isShuttingDown()) {
            var installed = bundles.install(servers).stream()
                    .sorted(FeatureBundles.BY_LEVEL)
                    .toList();
            plugins.installed();
            installed.forEach(this::start);
        }
        installStopped(selection.passiveJars().stream()
                .filter(jar -> !jars.contains(jar) && !servers.contains(jar))
                .toList());
        plugins.started();
    }

    /** Only {@code bundle:start} starts these. The plugin manager starts no replacement for them. */
    private void installStopped(List<Jar> jars) throws BundleException {
        if (!jars.isEmpty() && !NodeProgram.isShuttingDown()) {
            var names = jars.stream().map(Jar::symbolicName).toList();
            lifecycle.setOmissions(new Omissions(lifecycle.omissions().obstacles(), Set.copyOf(names)));
            bundles.install(jars);
            LOG.info("not started, because the node runs with --passive: " + String.join(",", names));
        }
    }

    private static void warnAboutPlugins(Path directory) {
        try (var files = Files.walk(directory)) {
            if (files.anyMatch(file -> file.toString().endsWith(".jar"))) {
                LOG.warning("the plugins in " + directory + " do not run; use 'quorate feature enable plugins'");
            }
        } catch (IOException | UncheckedIOException _) {
            // no plugin could be loaded from there
        }
    }

    private void start(Bundle bundle) {
        plugins.starting(bundle);
        startLogged(bundle);
    }

    private static void startLogged(Bundle bundle) {
        try {
            FeatureBundles.start(bundle);
        } catch (BundleException e) {
            LOG.log(Level.SEVERE, "bundle " + bundle.getSymbolicName() + " failed to start", e);
        }
    }
}
