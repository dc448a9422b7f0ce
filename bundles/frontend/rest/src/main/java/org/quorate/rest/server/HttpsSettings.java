package org.quorate.rest.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.CertificatesException;
import org.quorate.access.NodeCertificates;
import org.quorate.config.KnownNodes;
import org.quorate.node.NodeHome;
import org.quorate.rest.plugin.RouteProtection;
import org.quorate.rest.request.GuardRequirement;
import org.quorate.rest.request.RequestLimits;
import org.quorate.support.Sha256;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeWatch;

/**
 * Configures the HTTP service with its port and this node's certificate, and again when the certificate changes. Nothing listens until
 * there is a certificate, which needs quorum once, or while the operator has stopped the API.
 */
@Component(
        immediate = true,
        service = HttpsSettings.class,
        reference = @Reference(name = "routeProtection", service = RouteProtection.class))
public final class HttpsSettings {
    /** Of the API, below the server's root. */
    static final String PATH = "api2/json";

    private static final System.Logger LOG = System.getLogger(HttpsSettings.class.getName());

    /** Framework property: {@code PORT} or {@code ADDRESS:PORT}; 0: any that is free. Without it nothing listens. */
    private static final String LISTEN = "quorate.rest";

    private static final String SERVER = "org.apache.felix.http";
    private static final String HTTP = "org.apache.felix.http.enable";
    private static final String HTTPS = "org.apache.felix.https.enable";
    private static final String PORT = "org.osgi.service.http.port.secure";
    private static final String WHITEBOARD = "JakartarsServletWhiteboardRuntimeComponent";
    private static final String TYPE = "PKCS12";
    private static final int SECRET_BYTES = 24;
    private static final int STOP_SECONDS = 5;

    /** Leaves time to write both a key and its certificate. */
    private static final Duration UPDATE_DELAY = Duration.ofSeconds(3);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(60);

    /** Connections that wait to be taken. With Java's 50 many clients that come at once try again after 1, 3 and 7 seconds. */
    private static final int MOST_WAITING = 1024;

    /** They warn of what is as it should be. Held here, else their levels are forgotten. */
    private static final List<Logger> TOO_LOUD = Stream.of(
                    "org.eclipse.jetty.server.handler.ErrorHandler", // these two quote bad requests of any client
                    "org.eclipse.jetty.util.HostPort",
                    "org.glassfish.jersey.internal.inject.Providers",
                    "org.glassfish.jersey.server.wadl.WadlFeature",
                    "org.glassfish.jersey.servlet.WebComponent")
            .map(Logger::getLogger)
            .toList();

    /** Else Jetty writes {@code charset} in small letters, and there are clients of Proxmox VE that compare the whole header. */
    private static final String AS_WRITTEN = "org.eclipse.jetty.http.HttpGenerator.STRICT";

    private final BundleContext context;
    private final ConfigurationAdmin admin;
    private final NodeCertificates certificates;
    private final KnownNodes nodes;
    private final Path store;
    private final @Nullable String listen;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-https").factory());
    private final DelayedTask nextUpdate = new DelayedTask(timer, UPDATE_DELAY, this::update);
    private final Optional<TreeWatch> watch;

    /** Held while the server restarts. */
    private final ReentrantLock restart = new ReentrantLock();

    private volatile boolean closed;
    private volatile boolean stopped;

    // Confined to the timer's thread.
    private Optional<String> shown = Optional.empty();
    private Optional<Integer> port = Optional.empty();
    private boolean told;

    /** Whether the server may still be starting with the last configuration. */
    private volatile boolean starting;

    /** Looks for the certificate from now on. */
    @Activate
    public HttpsSettings(
            BundleContext context,
            @Reference ConfigurationAdmin admin,
            @Reference NodeCertificates certificates,
            @Reference KnownNodes nodes,
            @Reference ClusterTree tree,
            @Reference NodeHome home) {
        this.context = context;
        this.admin = admin;
        this.certificates = certificates;
        this.nodes = nodes;
        this.store = home.run().resolve("https.p12");
        this.listen = context.getProperty(LISTEN);
        TOO_LOUD.forEach(logger -> logger.setLevel(Level.SEVERE));
        this.watch = Optional.ofNullable(listen).map(_ -> tree.watch("nodes", nextUpdate::request));
        if (listen != null) {
            GuardRequirement.install(context);
            System.setProperty(AS_WRITTEN, "true");
            timer.execute(this::update);
            nextUpdate.request(); // in case the first attempt throws
        }
    }

    /**
     * Waits for a server that is restarting, because it needs the key store and the bundles that stop after this one. Also waits for a
     * certificate update, which must release its lock while the cluster file system is available.
     */
    @Deactivate
    void close() throws IOException, InterruptedException {
        closed = true;
        watch.ifPresent(TreeWatch::close);
        if (restart.tryLock(RESTART_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            restart.unlock();
        }
        timer.shutdownNow().forEach(task -> ((Future<?>) task).cancel(false));
        timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        awaitServerStart();
        Files.deleteIfExists(store);
    }

    /** The server starts on the thread of Configuration Admin. */
    private void awaitServerStart() throws InterruptedException {
        if (starting && !ConfigurationDelivery.await(context, START_TIMEOUT)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the HTTPS server is still starting after {0} s",
                    START_TIMEOUT.toSeconds());
        } else {
            starting = false;
        }
    }

    /** Returns whether the node was started with {@code --rest}. */
    boolean isConfigured() {
        return listen != null;
    }

    /** Returns whether the operator has stopped the API. */
    boolean isStopped() {
        return stopped;
    }

    /**
     * Closes the port, or opens it with the current certificate. It stays closed until the next call, or until the node restarts.
     *
     * @return the reason if that has failed
     */
    Future<Optional<String>> setListening(boolean listening) {
        return timer.submit(() -> {
            stopped = !listening;
            try {
                if (listening) {
                    serveCurrentCertificate();
                } else {
                    shown = Optional.empty();
                    restartServer(() -> update(SERVER, new Hashtable<>(Map.of(HTTP, false, HTTPS, false))));
                }
                return Optional.empty();
            } catch (CertificatesException | GeneralSecurityException | IOException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            } finally {
                nextUpdate.request(); // retries after a failure
            }
        });
    }

    private void update() {
        try {
            serveCurrentCertificate();
        } catch (CertificatesException | GeneralSecurityException | IOException e) {
            nextUpdate.request();
            if (!told) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        shown.isEmpty()
                                ? "HTTPS is not available yet: {0}; retrying"
                                : "HTTPS keeps its certificate: {0}; retrying",
                        e.getMessage());
                told = true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serveCurrentCertificate()
            throws CertificatesException, GeneralSecurityException, IOException, InterruptedException {
        var node = nodes.members().local().name();
        if (stopped || (shown.isPresent() && shown.equals(certificates.fingerprint(node)))) {
            return;
        }
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        var password = HexFormat.of().formatHex(random);
        var keys = keys(password.toCharArray());
        var certificate = keys.getCertificate(keys.aliases().nextElement());
        write(keys, password.toCharArray());
        configure(password);
        shown = Optional.of(Sha256.fingerprint(certificate.getEncoded())); // the files may have changed again
        told = false;
        awaitServerStart(); // the next update replaces the key store
    }

    private KeyStore keys(char[] password) throws CertificatesException, InterruptedException {
        try {
            return certificates.ofServer(password);
        } catch (CertificatesException e) {
            certificates.update(false);
            return certificates.ofServer(password);
        }
    }

    private void write(KeyStore keys, char[] password) throws IOException, GeneralSecurityException {
        Files.deleteIfExists(store);
        Files.createFile(store, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var out = Files.newOutputStream(store)) {
            keys.store(out, password);
        }
    }

    private void configure(String password) throws IOException, InterruptedException {
        var text = String.valueOf(listen);
        int colon = text.lastIndexOf(':');
        var server = new Hashtable<String, Object>(Map.of(
                HTTP,
                false,
                HTTPS,
                true,
                PORT,
                text.substring(colon + 1),
                "org.apache.felix.https.keystore",
                store.toString(),
                "org.apache.felix.https.keystore.type",
                TYPE,
                "org.apache.felix.https.keystore.password",
                password,
                "org.apache.felix.https.keystore.key.password",
                password,
                "org.apache.felix.https.jetty.protocols.included",
                "TLSv1.3",
                "org.apache.felix.http.jetty.virtualthreads.enable",
                true,
                "org.apache.felix.http.jetty.sendServerHeader",
                false));
        server.put("org.apache.felix.http.jetty.acceptQueueSize", MOST_WAITING);
        server.put("org.apache.felix.http.jetty.headerBufferSize", RequestLimits.MAX_HEADER_BYTES);
        server.put(
                "org.eclipse.jetty.UriComplianceMode", "LEGACY"); // else '//' in a path is refused, see EmptySegments
        // Other nodes and pvesh connect by address and pin the fingerprint; a custom certificate rarely lists that
        // address.
        server.put("org.apache.felix.https.ssl.sni.hostCheck", false);
        // Jetty's WebSocket containers would take requests before the ServletGuard sees them.
        server.put("org.apache.felix.jakarta.websocket.enable", false);
        server.put("org.apache.felix.jetty.websocket.enable", false);
        if (colon > 0) {
            server.put("org.apache.felix.http.host", text.substring(0, colon));
        }
        restartServer(() -> {
            port.ifPresent(used -> server.put(PORT, used.toString())); // port 0 would select another one
            update(SERVER, server);
        });
        admin.getFactoryConfiguration(WHITEBOARD, "quorate", "?")
                .updateIfDifferent(new Hashtable<>(Map.of(
                        "jersey.jakartars.whiteboard.name", "quorate",
                        "jersey.context.path", PATH,
                        "osgi.http.whiteboard.target", "(osgi.http.endpoint=*)")));
    }

    private interface Change {
        void apply() throws IOException;
    }

    private void restartServer(Change change) throws IOException, InterruptedException {
        restart.lockInterruptibly();
        try {
            if (closed) {
                throw new InterruptedException("the bundle is stopping");
            }
            try (var pause = new WhiteboardPause(context, port.isPresent())) {
                port = pause.port().or(() -> port);
                starting = true;
                change.apply();
                pause.awaitServerStop();
                // The server replies 404 until its start returns, which would include the slow start of a running
                // whiteboard.
                awaitServerStart();
            }
        } finally {
            restart.unlock();
        }
    }

    private void update(String pid, Dictionary<String, Object> properties) throws IOException {
        admin.getConfiguration(pid, "?").update(properties);
    }
}
