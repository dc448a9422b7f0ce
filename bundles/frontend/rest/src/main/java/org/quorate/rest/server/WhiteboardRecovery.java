package org.quorate.rest.server;

import static java.util.stream.Collectors.toSet;

import jakarta.ws.rs.core.Feature;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.jakartars.runtime.JakartarsServiceRuntime;
import org.quorate.rest.request.Guards;
import org.quorate.threads.Supervised;

/**
 * Restarts the whiteboard when it has failed to build the API's application, for example because a service disappeared meanwhile. The
 * whiteboard (version 1.2.2) reports such an application as running. It never initializes a failed servlet again, and does not rebuild an
 * application whose services are those of the last successful build.
 */
@Component(
        immediate = true,
        service = {})
public final class WhiteboardRecovery {
    private static final System.Logger LOG = System.getLogger(WhiteboardRecovery.class.getName());
    private static final int STOP_SECONDS = 20;

    private final BundleContext context;
    private final Guards guards;
    private final Object guardsId;
    private final ExecutorService worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-whiteboard").factory());

    /** The services with which the last restart was tried. */
    private Set<Long> failed = Set.of();

    private boolean closed;

    /** Creates the component. */
    @Activate
    public WhiteboardRecovery(
            BundleContext context,
            @Reference(name = "guards", service = Feature.class, target = Guards.FILTER)
                    Map.Entry<Map<String, Object>, Feature> guards) {
        this.context = context;
        this.guards = (Guards) guards.getValue();
        this.guardsId = guards.getKey().getOrDefault(Constants.SERVICE_ID, 0L);
    }

    @Deactivate
    void close() throws InterruptedException {
        synchronized (this) {
            closed = true;
        }
        worker.shutdown();
        worker.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    }

    /** Runs on the whiteboard's thread after each of its updates, so no build is under way. */
    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            updated = "check",
            unbind = "forget")
    synchronized void check(JakartarsServiceRuntime runtime) {
        var application = runtime.getRuntimeDTO().defaultApplication;
        var services = Stream.concat(Stream.of(application.resourceDTOs), Stream.of(application.extensionDTOs))
                .map(service -> service.serviceId)
                .collect(toSet());
        if (closed || !services.contains(guardsId)) {
            return;
        }
        if (guards.isServing()) {
            failed = Set.of();
        } else if (services.equals(failed)) {
            LOG.log(
                    Level.ERROR,
                    "the REST API cannot be built; remove the plugin whose resource or extension the messages above name");
        } else {
            failed = services;
            worker.execute(this::recover);
        }
    }

    void forget(JakartarsServiceRuntime runtime) {
        // A restarted whiteboard registers a new runtime.
    }

    private void recover() {
        if (!guards.isServing()) {
            LOG.log(Level.DEBUG, "restarting the whiteboard, whose application is not running");
            Whiteboard.restart(context);
        }
    }
}
