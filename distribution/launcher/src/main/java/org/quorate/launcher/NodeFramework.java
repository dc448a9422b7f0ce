package org.quorate.launcher;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.felix.framework.Felix;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.lifecycle.NodeLifecycle.Phase;
import org.quorate.node.runtime.feature.FeatureException;
import org.quorate.node.runtime.feature.FeatureSelection;
import org.quorate.threads.Supervised;

/** The framework with the bundles of the distribution. */
final class NodeFramework {
    private static final Logger LOG = Logger.getLogger(NodeFramework.class.getName());

    /** The highest value of the header {@code Quorate-StartLevel}. The framework stops bundles by descending level. */
    private static final int HIGHEST_LEVEL = 3;

    private static final long POLL_MILLIS = 500;

    private final NodeOptions options;
    private final Felix felix;
    private final ShutdownGuard guard;

    private final FeatureSelection features;

    /**
     * Creates a framework that is not started.
     *
     * @param distribution the directory that contains {@code system/}
     */
    NodeFramework(Path distribution, NodeOptions options, BundleSettings settings, FeatureSelection features)
            throws StartException {
        this.features = features;
        this.options = options;
        var properties = properties(distribution, options, settings);
        properties.putAll(features.frameworkProperties());
        this.felix = new Felix(properties);
        this.guard = new ShutdownGuard(felix);
    }

    /** Returns when all bundles are started, or as many as can be; what failed is in the log. */
    void start(LogConfiguration logging, ProxmoxMode host) throws StartException {
        var lifecycle = NodeLifecycle.current();
        lifecycle.enter(Phase.STARTING_SERVICES);
        lifecycle.setMode(options.dropIn().mode());
        try {
            felix.init();
            NodeLog.stoppingWhen(() -> (felix.getState() & (Bundle.STARTING | Bundle.ACTIVE)) == 0);
            felix.getBundleContext().addServiceListener(logging, LogConfiguration.FILTER);
            if (options.dropIn().proxmox()) {
                host.watch(felix.getBundleContext());
                felix.getBundleContext()
                        .registerService(
                                Predicate.class,
                                host.steps(options),
                                FrameworkUtil.asDictionary(Map.of("quorate.launcher", "proxmox")));
            }
            felix.start();
            new FeatureBoot(felix.getBundleContext(), options).start(features);
        } catch (FeatureException e) {
            throw StartException.usage(String.valueOf(e.getMessage()));
        } catch (BundleException | IllegalStateException | InvalidSyntaxException e) {
            if (NodeProgram.isShuttingDown()) {
                return; // it stops already, and has said why
            }
            throw StartException.environment("the OSGi framework failed to start (" + e.getMessage() + "); remove "
                    + options.home().cache() + " and try again");
        } finally {
            lifecycle.enter(Phase.RUNNING);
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
        // The resolver prefers this export to the equal one of the API bundle, so that bundles use the launcher's
        // classes.
        properties.put(
                Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, NodeLifecycle.class.getPackageName() + ";version=1.1.0");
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

    NodeProbe probe() {
        return new FrameworkProbe(felix, options.mount().isPresent());
    }

    /** Waits until somebody stops it. */
    void awaitStop() {
        awaitStopWhile(() -> true);
    }

    /** Returns whether the framework has stopped before the condition has ended. */
    boolean awaitStopWhile(BooleanSupplier condition) {
        try {
            while (!hasStopped()) {
                if (!condition.getAsBoolean()) {
                    return false;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return true;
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
