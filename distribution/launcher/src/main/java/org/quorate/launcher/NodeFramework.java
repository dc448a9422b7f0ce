package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.felix.framework.Felix;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;
import org.quorate.node.mode.BundleDirectory;
import org.quorate.threads.Supervised;

/** The framework with the bundles of the distribution. */
final class NodeFramework {
    private static final Logger LOG = Logger.getLogger(NodeFramework.class.getName());

    /**
     * Installed and resolved, not started: the activator of Gogo's shell opens a prompt on the terminal of the process.
     * {@code org.quorate.shell} uses its classes.
     */
    private static final Set<String> NOT_STARTED = Set.of("org.apache.felix.gogo.jline");

    /**
     * Header of a bundle that uses what others provide until its very end, as the ring, which says goodbye over the
     * transport: the framework stops bundles by descending level. Without it the level is 1.
     */
    private static final String LEVEL = "Quorate-StartLevel";

    private static final int HIGHEST_LEVEL = 3;

    /** System property that is true while bundles are being started. The framework itself is already active then. */
    private static final String STARTING = "quorate.starting";

    private static final long POLL_MILLIS = 500;

    private final NodeOptions options;
    private final Felix felix;
    private final ShutdownGuard guard;

    private final Path distribution;

    /**
     * Not started.
     *
     * @param distribution the folder with {@code system/}
     */
    NodeFramework(Path distribution, NodeOptions options, BundleSettings settings) throws StartException {
        this.distribution = distribution;
        this.options = options;
        this.felix = new Felix(properties(distribution, options, settings));
        this.guard = new ShutdownGuard(felix);
    }

    /** Returns when all bundles are started, or as many as can be; what failed is in the log. */
    void start(LogConfiguration logging) throws StartException {
        System.setProperty(STARTING, "true");
        System.setProperty(
                DropIn.PASSIVE_PROPERTY, Boolean.toString(options.dropIn().passive()));
        try {
            felix.init();
            NodeLog.stoppingWhen(() -> (felix.getState() & (Bundle.STARTING | Bundle.ACTIVE)) == 0);
            felix.getBundleContext().addServiceListener(logging, LogConfiguration.FILTER);
            var bundles = install(BundleDirectory.SYSTEM.in(distribution));
            felix.start();
            var plugins = new PluginBoot(felix.getBundleContext());
            bundles.stream()
                    .filter(bundle -> PluginBoot.MANAGER.equals(bundle.getSymbolicName()))
                    .forEach(NodeFramework::start);
            // By name, so that transports are last: all other services exist when the ring forms.
            start(bundles, plugins);
            if (options.dropIn().ipc() && !NodeProgram.isShuttingDown()) {
                if (!options.hasOwnRing()) {
                    LOG.info("ipc: only pve2 is served, because corosync's sockets need a node that runs its own ring");
                }
                start(byLevel(install(BundleDirectory.IPC.in(distribution))), plugins);
            }
            if (options.metrics().isPresent() && !NodeProgram.isShuttingDown()) {
                start(byLevel(install(BundleDirectory.METRICS.in(distribution))), plugins);
            }
            if (options.isReachedFromElsewhere() && !NodeProgram.isShuttingDown()) {
                start(byLevel(install(BundleDirectory.REMOTE.in(distribution))), plugins);
            }
            plugins.started();
        } catch (BundleException | IllegalStateException | InvalidSyntaxException e) {
            if (NodeProgram.isShuttingDown()) {
                return; // it stops already, and has said why
            }
            throw StartException.environment("the OSGi framework failed to start (" + e.getMessage() + "); remove "
                    + options.home().cache() + " and try again");
        } finally {
            System.clearProperty(STARTING);
        }
    }

    private static Map<String, Object> properties(Path distribution, NodeOptions options, BundleSettings settings)
            throws StartException {
        HomeDirectories home = options.home();
        var properties = new HashMap<String, Object>();
        properties.put("quorate.distribution", distribution.toString());
        properties.put("quorate.home", home.root().toString());
        properties.put("quorate.config", options.config().toString());
        properties.put("quorate.engine", options.engine());
        properties.put("quorate.alone", Boolean.toString(options.alone()));
        properties.put("quorate.safe.mode", Boolean.toString(options.safeMode()));
        properties.put("quorate.pinned", Boolean.toString(options.pinned()));
        options.name().ifPresent(name -> properties.put("quorate.name", name));
        options.mount().ifPresent(mount -> properties.put("quorate.mount", mount.toString()));
        options.address().ifPresent(address -> properties.put("quorate.address", address));
        options.rest().ifPresent(listen -> properties.put("quorate.rest", listen));
        options.ssh().ifPresent(listen -> properties.put("quorate.ssh", listen));
        options.metrics().ifPresent(listen -> properties.put("quorate.metrics", listen));
        properties.put("org.apache.felix.http.require.config", "true"); // else it listens before it has a certificate

        properties.put(
                Constants.FRAMEWORK_STORAGE, home.cache().resolve("felix").toString());
        properties.put(Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT);
        properties.put(Constants.FRAMEWORK_BEGINNING_STARTLEVEL, Integer.toString(HIGHEST_LEVEL));
        properties.put(Constants.FRAMEWORK_BOOTDELEGATION, "sun.*");
        // The home is locked. After a blocked shutdown, the previous framework of this process would still hold this
        // lock.
        properties.put("felix.cache.locking", "false");
        properties.put("felix.log.logger", new FrameworkLog());
        properties.put("felix.log.level", "2");

        properties.put("ds.delayed.keepInstances", "true");
        properties.put(
                "ds.stop.timeout.milliseconds", "5000"); // how long a blocked constructor delays its bundle's stop
        properties.putAll(settings.frameworkProperties());
        properties.put("felix.fileinstall.dir", home.deploy().toString());
        properties.put(
                "felix.fileinstall.tmpdir", home.cache().resolve("deploy").toString());
        properties.put("felix.fileinstall.filter", ".*\\.(cfg|config)"); // JARs belong to the plugin manager
        properties.put("felix.fileinstall.optionalImportRefreshScope", "managed");
        properties.put("felix.fileinstall.poll", "1000");
        properties.put("felix.fileinstall.noInitialDelay", "true");
        properties.put("felix.fileinstall.log.default", "jul");
        properties.put("felix.fileinstall.log.level", "3");
        properties.put("felix.fileinstall.enableConfigSave", "false");
        return properties;
    }

    /** By reference: the jars are read where they are, nothing is copied. */
    private List<Bundle> install(Path folder) throws StartException, BundleException {
        var bundles = new ArrayList<Bundle>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                var bundle = felix.getBundleContext().installBundle("reference:" + jar.toUri());
                String level = bundle.getHeaders("").get(LEVEL);
                if (level != null) {
                    bundle.adapt(BundleStartLevel.class).setStartLevel(Integer.parseInt(level));
                }
                bundles.add(bundle);
            }
        } catch (IOException e) {
            throw StartException.environment(
                    folder + ": " + IoErrors.describe(e) + "; rebuild or reinstall the distribution");
        }
        felix.adapt(FrameworkWiring.class).resolveBundles(bundles);
        return bundles;
    }

    /** Libraries first. The framework has reached all levels. */
    private static List<Bundle> byLevel(List<Bundle> bundles) {
        return bundles.stream()
                .sorted(Comparator.comparingInt(
                        bundle -> bundle.adapt(BundleStartLevel.class).getStartLevel()))
                .toList();
    }

    private void start(List<Bundle> bundles, PluginBoot plugins) {
        plugins.installed();
        for (var bundle : bundles) {
            if (options.dropIn().suppresses(bundle.getSymbolicName())) {
                LOG.info(
                        "bundle " + bundle.getSymbolicName() + " is not started, because the node runs with --passive");
                continue;
            }
            plugins.starting(bundle);
            if (bundle.getState() != Bundle.UNINSTALLED) {
                start(bundle);
            }
        }
    }

    private static void start(Bundle bundle) {
        boolean fragment = bundle.getHeaders("").get(Constants.FRAGMENT_HOST) != null;
        if (fragment || NOT_STARTED.contains(bundle.getSymbolicName())) {
            return;
        }
        try {
            // Only our own bundles may ask for lazy activation; some libraries declare it but must be active.
            boolean own = bundle.getSymbolicName().startsWith("org.quorate.");
            bundle.start(own ? Bundle.START_ACTIVATION_POLICY : 0);
        } catch (BundleException e) {
            LOG.log(Level.SEVERE, "bundle " + bundle.getSymbolicName() + " failed to start", e);
        }
    }

    NodeProbe probe() {
        return new FrameworkProbe(felix, options.mount().isPresent());
    }

    /** Waits until somebody stops it. */
    void awaitStop() {
        try {
            while (!hasStopped()) {
                // the node is running
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits briefly for the framework to stop. */
    private boolean hasStopped() throws InterruptedException {
        return felix.waitForStop(POLL_MILLIS).getType() != FrameworkEvent.WAIT_TIMEDOUT || guard.hasCompleted();
    }

    /** Stops it in order; false if that takes longer than the bound. */
    boolean stop(Duration bound) {
        try {
            felix.stop();
            return awaitStop(bound);
        } catch (BundleException e) {
            LOG.log(Level.SEVERE, "the OSGi framework failed to stop", e);
            return false;
        }
    }

    /** Returns whether the framework has stopped within the bound. */
    boolean awaitStop(Duration bound) {
        try {
            return Thread.ofPlatform()
                    .name("quorate-await-stop")
                    .daemon()
                    .start(Supervised.logged(this::awaitStop))
                    .join(bound);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
