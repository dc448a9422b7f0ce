package org.quorate.rest.server;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.felix.http.jetty.ConnectorFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.rest.plugin.RouteProtection;
import org.quorate.rest.request.GuardRequirement;

/**
 * Opens and closes the API's port, and replaces its certificate, without restarting the HTTP server. The port stays open while the cluster file
 * system or the access bundle restarts, and returns with a restarted server. Thread safe.
 */
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=org.quorate.rest.server.Listening",
        effective = "active")
@Component(
        immediate = true,
        service = HttpsPort.class,
        reference = @Reference(name = "routeProtection", service = RouteProtection.class))
public final class HttpsPort {
    private static final System.Logger LOG = System.getLogger(HttpsPort.class.getName());

    /** Framework property: {@code PORT} or {@code ADDRESS:PORT}, with 0 for any free port. Without it, nothing listens. */
    private static final String LISTEN = "quorate.rest";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private final BundleContext context;
    private final ConfigurationAdmin admin;
    private final @Nullable String listen;
    private final SynchronousBundleListener serverStop = this::beforeServerStops;
    private final AtomicReference<@Nullable ServiceRegistration<Listening>> listening = new AtomicReference<>();

    /** The port that 0 has selected. The file survives an update of this bundle, but not a restart of the node. */
    private final Path selectedPort;

    private volatile @Nullable HttpsConnector connector;
    private volatile boolean stopped;

    // Guarded by this.
    private @Nullable ServiceRegistration<ConnectorFactory> factory;
    private boolean configured;
    private boolean closed;

    private volatile @Nullable SSLContext keys;

    /** Creates the component, with a closed port. */
    @Activate
    public HttpsPort(BundleContext context, @Reference ConfigurationAdmin admin) {
        this.context = context;
        this.admin = admin;
        this.listen = context.getProperty(LISTEN);
        this.selectedPort = context.getDataFile("port").toPath();
        if (listen != null) {
            FelixServer.quieten();
            GuardRequirement.install(context);
            context.addBundleListener(serverStop);
        }
    }

    @Deactivate
    synchronized void dispose() {
        closed = true;
        context.removeBundleListener(serverStop);
        if (configured) {
            awaitServerStart();
        }
        close();
        FelixServer.release();
    }

    /** Returns whether the node was started with {@code --rest}. */
    boolean isConfigured() {
        return listen != null;
    }

    /** Returns whether the operator has stopped the API. */
    boolean isStopped() {
        return stopped;
    }

    /** Closes the port and keeps it closed, or permits {@link #serve} to open it again. */
    synchronized void setStopped(boolean stop) {
        stopped = stop;
        if (stop) {
            close();
        }
    }

    /** Returns whether the port is open. */
    boolean isOpen() {
        return listening.get() != null;
    }

    /**
     * Opens the port unless it is open, and presents this certificate to new connections.
     *
     * @throws IOException if the port cannot be opened
     */
    synchronized void serve(KeyStore store, char[] password) throws IOException, GeneralSecurityException {
        if (closed || stopped) {
            return;
        }
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, password);
        var current = SSLContext.getInstance("TLS");
        current.init(managers.getKeyManagers(), null, null);
        keys = current;
        var open = connector;
        if (open != null && isOpen()) {
            open.present(current);
        } else {
            open();
        }
    }

    private void open() throws IOException {
        close();
        factory = context.registerService(ConnectorFactory.class, this::createConnector, null);
        if (!configured) {
            configured = true;
            if (!FelixServer.configure(admin)) {
                // The whiteboard never closes the trackers of a server that has stopped, and they retain old classes.
                Whiteboard.restart(context);
            }
        }
        awaitServerStart();
        FelixServer.configureWhiteboard(admin);
        var created = connector;
        if (created == null) {
            throw new IOException("the HTTP server is not running; start the bundle " + FelixServer.BUNDLE);
        }
        var failure = created.failure();
        if (failure.isPresent()) {
            var cause = failure.get().getCause();
            throw new IOException(
                    "cannot listen on " + listen + ": " + (cause == null ? failure.get() : cause).getMessage());
        }
    }

    private void close() {
        if (factory != null) {
            factory.unregister(); // Felix HTTP stops the connector
            factory = null;
        }
        var last = connector;
        connector = null;
        if (last != null) {
            last.drain();
            last.getServer().setErrorHandler(new ErrorHandler());
        }
    }

    /** Felix HTTP calls this when the factory is registered, and whenever its server starts. */
    private HttpsConnector createConnector(Server server) {
        FelixServer.removePlaceholder(server);
        server.setErrorHandler(new ServerErrors());
        var text = String.valueOf(listen);
        int colon = text.lastIndexOf(':');
        var host = text.substring(0, Math.max(0, colon));
        var created = new HttpsConnector(server, Objects.requireNonNull(keys), address -> announce(host, address));
        created.setHost(host.isEmpty() ? null : host);
        created.setPort(selectedPort().orElseGet(() -> Integer.parseInt(text.substring(colon + 1))));
        connector = created;
        return created;
    }

    private Optional<Integer> selectedPort() {
        try {
            return Optional.of(Integer.valueOf(Files.readString(selectedPort)));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private void announce(String host, Optional<InetSocketAddress> bound) {
        Optional.ofNullable(listening.getAndSet(null)).ifPresent(ServiceRegistration::unregister);
        bound.ifPresent(address -> {
            var port = String.valueOf(address.getPort());
            try {
                Files.writeString(selectedPort, port);
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the port may change when the API restarts", e);
            }
            LOG.log(Level.INFO, "the API listens on {0}:{1}", host.isEmpty() ? "*" : host, port);
            var place = new Listening(address.getAddress().isAnyLocalAddress() ? "" : host, address.getPort());
            listening.set(context.registerService(Listening.class, place, null));
        });
    }

    /** Felix HTTP does not wait for a server that is starting, and removes its servlets before it closes the port. */
    private void beforeServerStops(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPING
                && FelixServer.BUNDLE.equals(event.getBundle().getSymbolicName())) {
            awaitServerStart();
            Optional.ofNullable(connector).ifPresent(HttpsConnector::drain);
            connector = null;
        }
    }

    private void awaitServerStart() {
        try {
            if (!ConfigurationDelivery.await(context, START_TIMEOUT)) {
                LOG.log(Level.INFO, "the HTTPS server is still starting after {0} s", START_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
