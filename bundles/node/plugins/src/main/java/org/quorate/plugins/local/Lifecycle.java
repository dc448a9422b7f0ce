package org.quorate.plugins.local;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.plugin.PluginException;
import org.quorate.threads.Supervised;

/** Starts, stops and removes bundles with a deadline, because each of these runs the bundle's own code. */
final class Lifecycle {
    private static final Logger LOG = System.getLogger(Lifecycle.class.getName());

    /** The HA manager may have to stop services first. */
    private static final Duration OWN_STOP_TIMEOUT = Duration.ofSeconds(100);

    private static final Duration REMOVAL_WAIT = Duration.ofSeconds(2);

    private final Bundles bundles;
    private final Duration timeout;
    private final Set<Bundle> starting = ConcurrentHashMap.newKeySet();

    Lifecycle(Bundles bundles, Duration timeout) {
        this.bundles = bundles;
        this.timeout = timeout;
    }

    static PluginOrigin origin(Bundle bundle) {
        return new PluginOrigin(Bundles.name(bundle), bundle.getVersion().toString(), false);
    }

    /** Returns whether a bundle is one of Quorate's, or replaces one. */
    static boolean isOwn(Bundle bundle) {
        return Bundles.name(bundle).startsWith("org.quorate.");
    }

    /** The start is transient, so that the framework never repeats it on one of its own threads. */
    void start(Bundle bundle) throws PluginException, InterruptedException {
        if (!Bundles.isFragment(bundle)) {
            int options = Bundle.START_TRANSIENT | (isOwn(bundle) ? Bundle.START_ACTIVATION_POLICY : 0);
            call(bundle, "start", timeout, () -> {
                starting.add(bundle);
                try {
                    bundle.start(options);
                } finally {
                    starting.remove(bundle);
                }
            });
        }
    }

    /** Returns whether a bundle has not stopped completely. One can be stopped while its start still activates a component. */
    boolean isBusy(Bundle bundle) {
        return bundle.getState() > Bundle.RESOLVED || starting.contains(bundle);
    }

    /** Returns false if the bundle is blocked. One that throws has stopped nevertheless. */
    boolean stop(Bundle bundle) throws InterruptedException {
        return stop(bundle, isOwn(bundle) ? OWN_STOP_TIMEOUT : timeout);
    }

    /** Stops a bundle that has failed its test, and is therefore not given time to finish its work. */
    boolean stopRejected(Bundle bundle) throws InterruptedException {
        return stop(bundle, timeout);
    }

    private boolean stop(Bundle bundle, Duration limit) throws InterruptedException {
        if (Bundles.isFragment(bundle) || bundle.getState() == Bundle.UNINSTALLED) {
            return true;
        }
        try {
            call(bundle, "stop", limit, bundle::stop);
            return true;
        } catch (PluginException e) {
            LOG.log(Level.WARNING, "{0}", e.getMessage());
            return bundle.getState() <= Bundle.RESOLVED;
        }
    }

    private static void call(Bundle bundle, String operation, Duration limit, PluginCalls.Action action)
            throws PluginException, InterruptedException {
        try {
            PluginCalls.call(origin(bundle), "Bundle." + operation, limit, BundleException.class, () -> {
                action.run();
                return true;
            });
        } catch (BundleException e) {
            var cause = e.getCause();
            LOG.log(Level.DEBUG, "bundle " + Bundles.describe(bundle) + " failed to " + operation, e);
            throw new PluginException(Bundles.describe(bundle) + " failed to " + operation + ": "
                    + (cause == null ? e.getMessage() : "its activator threw " + cause));
        } catch (PluginFaultException e) {
            throw new PluginException(String.valueOf(e.getMessage()));
        }
    }

    /** Stops and uninstalls a bundle. A blocked one stays hidden, and is uninstalled if its code ever returns. */
    void remove(Bundle bundle) throws InterruptedException {
        bundles.hide(bundle);
        var thread = Thread.ofPlatform()
                .name("quorate-plugin-remove")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .start(Supervised.logged(() -> uninstall(bundle)));
        if (!thread.join(Bundles.isStarted(bundle) || bundle.getState() == Bundle.STOPPING ? REMOVAL_WAIT : timeout)) {
            LOG.log(
                    Level.WARNING,
                    "bundle {0} is blocked and cannot be uninstalled; it stays loaded until the process exits",
                    Bundles.describe(bundle));
        }
    }

    private void uninstall(Bundle bundle) {
        try {
            bundle.uninstall();
        } catch (BundleException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "bundle " + Bundles.describe(bundle) + " was not uninstalled", e);
        }
        if (bundle.getState() == Bundle.UNINSTALLED) {
            bundles.show(bundle);
        }
    }
}
