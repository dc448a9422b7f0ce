package org.quorate.rest.server;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.CertificatesException;
import org.quorate.access.NodeCertificates;
import org.quorate.config.KnownNodes;
import org.quorate.support.Sha256;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeWatch;

/**
 * Gives this node's certificate to the {@link HttpsPort}, again when it changes, and retries until the port is open. Nothing listens until there
 * is a certificate, which needs quorum once, or while the operator has stopped the API.
 */
@Component(immediate = true, service = HttpsSettings.class)
public final class HttpsSettings {
    /** Of the API, below the server's root. */
    static final String PATH = "api2/json";

    private static final System.Logger LOG = System.getLogger(HttpsSettings.class.getName());
    private static final int SECRET_BYTES = 24;
    private static final int STOP_SECONDS = 5;
    private static final int OPEN_SECONDS = 60;

    /** Leaves time to write both a key and its certificate. */
    private static final Duration UPDATE_DELAY = Duration.ofSeconds(3);

    private final HttpsPort port;
    private final NodeCertificates certificates;
    private final KnownNodes nodes;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-https").factory());
    private final DelayedTask nextUpdate = new DelayedTask(timer, UPDATE_DELAY, this::update);
    private final Optional<TreeWatch> watch;

    /** Held while the port opens, which must not be interrupted. */
    private final ReentrantLock opening = new ReentrantLock();

    // Confined to the timer's thread.
    private Optional<String> shown = Optional.empty();
    private boolean logged;

    /** Looks for the certificate from now on. */
    @Activate
    public HttpsSettings(
            @Reference HttpsPort port,
            @Reference NodeCertificates certificates,
            @Reference KnownNodes nodes,
            @Reference ClusterTree tree) {
        this.port = port;
        this.certificates = certificates;
        this.nodes = nodes;
        this.watch = port.isConfigured() ? Optional.of(tree.watch("nodes", nextUpdate::request)) : Optional.empty();
        if (port.isConfigured()) {
            timer.execute(this::update);
            nextUpdate.request(); // in case the first attempt throws
        }
    }

    /** Waits for a certificate update, which must release its lock while the cluster file system is available. */
    @Deactivate
    void close() throws InterruptedException {
        watch.ifPresent(TreeWatch::close);
        boolean locked = opening.tryLock(OPEN_SECONDS, TimeUnit.SECONDS);
        try {
            timer.shutdownNow().forEach(task -> ((Future<?>) task).cancel(false));
        } finally {
            if (locked) {
                opening.unlock();
            }
        }
        timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    }

    /** Reopens a port that a restarted server could not open. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, unbind = "changed")
    void changed(Listening listening) {
        nextUpdate.request();
    }

    /** Returns whether the node was started with {@code --rest}. */
    boolean isConfigured() {
        return port.isConfigured();
    }

    /** Returns whether the operator has stopped the API. */
    boolean isStopped() {
        return port.isStopped();
    }

    /**
     * Closes the port, or opens it with the current certificate. It stays closed until the next call, or until the node restarts.
     *
     * @return the reason if that has failed
     */
    Future<Optional<String>> setListening(boolean listening) {
        return timer.submit(() -> {
            port.setStopped(!listening);
            try {
                serveCurrentCertificate();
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
            if (!logged) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        port.isOpen()
                                ? "HTTPS keeps its certificate: {0}; retrying"
                                : "HTTPS is not available yet: {0}; retrying",
                        e.getMessage());
                logged = true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serveCurrentCertificate()
            throws CertificatesException, GeneralSecurityException, IOException, InterruptedException {
        var node = nodes.members().local().name();
        if (port.isStopped() || (port.isOpen() && shown.isPresent() && shown.equals(certificates.fingerprint(node)))) {
            return;
        }
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        var password = HexFormat.of().formatHex(random).toCharArray();
        var keys = keys(password);
        var certificate = keys.getCertificate(keys.aliases().nextElement());
        opening.lockInterruptibly();
        try {
            port.serve(keys, password);
        } finally {
            opening.unlock();
        }
        shown = Optional.of(Sha256.fingerprint(certificate.getEncoded())); // the files may have changed again
        logged = false;
    }

    private KeyStore keys(char[] password) throws CertificatesException, InterruptedException {
        try {
            return certificates.ofServer(password);
        } catch (CertificatesException e) {
            certificates.update(false);
            return certificates.ofServer(password);
        }
    }
}
