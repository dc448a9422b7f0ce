package org.quorate.rest.server;

import java.lang.System.Logger.Level;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;

/** Controls the bundle of the Jakarta REST whiteboard. */
final class Whiteboard {
    private static final System.Logger LOG = System.getLogger(Whiteboard.class.getName());
    private static final String BUNDLE = "org.eclipse.osgitech.rest.servlet.whiteboard";

    private Whiteboard() {}

    /** Restarts the bundle if it is active, unless the node is stopping. */
    static synchronized void restart(BundleContext context) {
        var framework = context.getBundle(0);
        Stream.of(context.getBundles())
                .filter(bundle -> BUNDLE.equals(bundle.getSymbolicName()) && bundle.getState() == Bundle.ACTIVE)
                .forEach(bundle -> restart(bundle, framework));
    }

    private static void restart(Bundle bundle, Bundle framework) {
        try {
            bundle.stop(Bundle.STOP_TRANSIENT);
            if (framework.getState() != Bundle.STOPPING) {
                bundle.start(Bundle.START_TRANSIENT);
            }
        } catch (BundleException | IllegalStateException e) {
            if (framework.getState() != Bundle.STOPPING) {
                LOG.log(Level.WARNING, "the REST API is unavailable until the bundle {0} is restarted: {1}", BUNDLE, e);
            }
        }
    }
}
