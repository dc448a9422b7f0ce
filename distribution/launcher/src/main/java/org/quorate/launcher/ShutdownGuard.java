package org.quorate.launcher;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.quorate.threads.Supervised;

/**
 * Completes a shutdown that a plugin blocks. The framework waits forever for a bundle whose activator does not return, and would never stop
 * the bundles after it.
 */
final class ShutdownGuard {
    private static final Logger LOG = Logger.getLogger(ShutdownGuard.class.getName());

    /** The prefix of the locations that the plugin manager assigns. */
    private static final String PLUGIN = "plugin:";

    private static final Duration START_GRACE = Duration.ofSeconds(2);
    private static final Duration STOP_GRACE = Duration.ofSeconds(10);

    /** The HA manager may have to stop services first. */
    private static final Duration OWN_STOP_GRACE = Duration.ofSeconds(90);

    private final Bundle framework;
    private final Map<Bundle, Long> busySinceNanos = new HashMap<>();
    private boolean completed;

    ShutdownGuard(Bundle framework) {
        this.framework = framework;
    }

    /** Returns whether a plugin has blocked the shutdown and all other bundles have been stopped. To be polled, from any thread. */
    synchronized boolean hasCompleted() throws InterruptedException {
        var context = framework.getBundleContext();
        if (completed || context == null || framework.getState() != Bundle.STOPPING) {
            return completed;
        }
        List<Bundle> bundles;
        try {
            bundles = List.of(context.getBundles());
        } catch (IllegalStateException _) {
            return false; // the framework has just stopped
        }
        var blocked = bundles.stream().filter(this::isBlocked).toList();
        if (!blocked.isEmpty()) {
            blocked.forEach(ShutdownGuard::report);
            stopAll(bundles.stream()
                    .filter(bundle -> bundle.getBundleId() != 0 && bundle.getState() == Bundle.ACTIVE)
                    .toList());
            completed = true;
        }
        return completed;
    }

    private boolean isBlocked(Bundle bundle) {
        int state = bundle.getState();
        boolean starting = state == Bundle.STARTING
                && !(isOwn(bundle) && bundle.getHeaders("").get(Constants.BUNDLE_ACTIVATIONPOLICY) != null);
        if (!bundle.getLocation().startsWith(PLUGIN) || !(starting || state == Bundle.STOPPING)) {
            busySinceNanos.remove(bundle);
            return false;
        }
        long since = busySinceNanos.computeIfAbsent(bundle, _ -> System.nanoTime());
        return System.nanoTime() - since > (starting ? START_GRACE : stopGrace(bundle)).toNanos();
    }

    /** Uses the framework's order: by descending start level, then by descending id. */
    private static void stopAll(List<Bundle> bundles) throws InterruptedException {
        var order = Comparator.<Bundle>comparingInt(
                        bundle -> bundle.adapt(BundleStartLevel.class).getStartLevel())
                .thenComparingLong(Bundle::getBundleId);
        for (var bundle : bundles.stream().sorted(order.reversed()).toList()) {
            if (!Thread.ofPlatform()
                    .name("quorate-shutdown")
                    .daemon()
                    .start(Supervised.logged(() -> stop(bundle)))
                    .join(stopGrace(bundle))) {
                report(bundle);
            }
        }
    }

    private static void stop(Bundle bundle) {
        try {
            bundle.stop(Bundle.STOP_TRANSIENT);
        } catch (BundleException | IllegalStateException e) {
            LOG.log(Level.WARNING, "bundle " + bundle.getSymbolicName() + " failed to stop", e);
        }
    }

    private static void report(Bundle bundle) {
        LOG.log(
                Level.WARNING,
                "bundle {0} {1} is blocked; the node stops without waiting for it. Update or remove the plugin",
                new Object[] {bundle.getSymbolicName(), bundle.getVersion()});
    }

    private static Duration stopGrace(Bundle bundle) {
        return isOwn(bundle) ? OWN_STOP_GRACE : STOP_GRACE;
    }

    private static boolean isOwn(Bundle bundle) {
        return String.valueOf(bundle.getSymbolicName()).startsWith("org.quorate.");
    }
}
