package org.quorate.rest.server;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.servlet.runtime.HttpServiceRuntime;

/**
 * Keeps the bundle of the Jakarta REST whiteboard stopped while the HTTPS server restarts. The whiteboard (version 1.2.2) creates a runtime
 * for each server and never closes its service trackers. They retain all resources of that time, and only stopping the bundle removes them.
 */
final class WhiteboardPause implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(WhiteboardPause.class.getName());
    private static final String BUNDLE = "org.eclipse.osgitech.rest.servlet.whiteboard";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private final List<ServiceReference<HttpServiceRuntime>> servers;
    private final List<Bundle> whiteboards;

    private final Bundle framework;

    /** Stops the whiteboard if an HTTPS server is running, or has run before. */
    WhiteboardPause(BundleContext context, boolean hasRun) {
        framework = context.getBundle(0);
        try {
            servers =
                    List.copyOf(context.getServiceReferences(HttpServiceRuntime.class, "(osgi.http.endpoint=https*)"));
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        whiteboards = Stream.of(context.getBundles())
                .filter(bundle -> (hasRun || !servers.isEmpty()) && BUNDLE.equals(bundle.getSymbolicName()))
                .toList();
        for (var bundle : whiteboards) {
            try {
                bundle.stop(Bundle.STOP_TRANSIENT);
            } catch (BundleException | IllegalStateException e) {
                LOG.log(Level.WARNING, "cannot stop {0}, so it retains old REST resources: {1}", BUNDLE, e);
            }
        }
    }

    /** Returns the port of the old server; empty if none was running. */
    Optional<Integer> port() {
        return servers.stream().findFirst().map(server -> Endpoint.portOf(server.getProperty("osgi.http.endpoint")));
    }

    /** Waits until the old server has stopped, for at most 30 seconds. */
    void awaitServerStop() throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (servers.stream().anyMatch(server -> server.getBundle() != null) && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL);
        }
    }

    /** Starts the whiteboard again, unless the node is stopping. */
    @Override
    public void close() {
        if (framework.getState() == Bundle.STOPPING) {
            return;
        }
        for (var bundle : whiteboards) {
            try {
                bundle.start(Bundle.START_TRANSIENT);
            } catch (BundleException | IllegalStateException e) {
                LOG.log(Level.WARNING, "the REST API is unavailable until the bundle {0} is started: {1}", BUNDLE, e);
            }
        }
    }
}
