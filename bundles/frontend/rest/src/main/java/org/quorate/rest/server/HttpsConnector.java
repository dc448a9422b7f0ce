package org.quorate.rest.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;
import org.quorate.rest.request.RequestLimits;

/**
 * The API's listening socket. When it stops, it answers the connections that it has accepted, and closes all that remain. Jetty's own connector
 * breaks off requests, and leaves a connection that it accepts while stopping open and unread.
 */
final class HttpsConnector extends ServerConnector {
    /** With Java's 50, many clients that connect at once try again after 1, 3 and 7 seconds. */
    private static final int BACKLOG = 1024;

    private static final int OUTPUT_BUFFER_BYTES = 24 * 1024;
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);

    /** A client that has paused for this long is not about to send its next request. */
    private static final Duration DRAIN_IDLE_TIMEOUT = Duration.ofMillis(500);

    private static final Duration POLL = Duration.ofMillis(10);

    /** Receives the address at which the connector listens, or nothing when it stops. */
    interface Observer {
        void listening(Optional<InetSocketAddress> address);
    }

    private final Observer observer;
    private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();
    private volatile boolean drained;
    private volatile @Nullable IOException failure;

    HttpsConnector(Server server, SSLContext keys, Observer observer) {
        super(server, 1, -1, new SslConnectionFactory(tls(keys), HttpVersion.HTTP_1_1.asString()), http());
        this.observer = observer;
        setAcceptQueueSize(BACKLOG);
        setIdleTimeout(IDLE_TIMEOUT.toMillis());
        setShutdownIdleTimeout(-1);
    }

    private static SslContextFactory.Server tls(SSLContext keys) {
        var tls = new SslContextFactory.Server();
        tls.setSslContext(keys);
        tls.setIncludeProtocols("TLSv1.3");
        return tls;
    }

    /** Uses these keys for new connections. */
    void present(SSLContext keys) throws GeneralSecurityException {
        try {
            getConnectionFactory(SslConnectionFactory.class)
                    .getSslContextFactory()
                    .reload(tls -> tls.setSslContext(keys));
        } catch (Exception e) {
            throw new GeneralSecurityException("cannot load the certificate: " + e.getMessage(), e);
        }
    }

    private static HttpConnectionFactory http() {
        var http = new HttpConfiguration();
        http.setRequestHeaderSize(RequestLimits.MAX_HEADER_BYTES);
        http.setResponseHeaderSize(RequestLimits.MAX_HEADER_BYTES);
        http.setOutputBufferSize(OUTPUT_BUFFER_BYTES);
        http.setSendServerVersion(false);
        http.setUriCompliance(UriCompliance.LEGACY); // permits '//' in a path, see EmptySegments
        // Other nodes and pvesh connect by address and pin the fingerprint. A custom certificate rarely lists that
        // address.
        http.addCustomizer(new SecureRequestCustomizer(false));
        http.addCustomizer(new StatusLines());
        return new HttpConnectionFactory(http);
    }

    /** Returns why the port could not be opened. */
    Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Does not throw if the port cannot be opened, because Felix HTTP would stop the server until its configuration changes. */
    @Override
    protected void doStart() throws Exception {
        try {
            open();
        } catch (IOException e) {
            failure = e;
            return;
        }
        setPort(getLocalPort());
        super.doStart();
        observer.listening(Optional.of((InetSocketAddress) ((ServerSocketChannel) getTransport()).getLocalAddress()));
    }

    @Override
    protected void doStop() throws Exception {
        if (failure == null) {
            drain();
            super.doStop();
        }
    }

    /**
     * Does not interrupt, because closing the port ends the acceptor. If a thread is interrupted just as {@link ServerSocketChannel#accept}
     * receives a connection, the JDK throws and loses the descriptor, so the connection stays open and unread until the process exits.
     */
    @Override
    protected void interruptAcceptors() {}

    @Override
    protected void configure(Socket socket) {
        super.configure(socket);
        accepted.removeIf(Socket::isClosed);
        accepted.add(socket);
        if (drained) {
            IO.close(socket);
        }
    }

    /** Closes the port, and waits up to three seconds for the open connections. */
    synchronized void drain() {
        if (drained || failure != null) {
            return;
        }
        var done = shutdown(); // closes the port, and each connection after its next response
        observer.listening(Optional.empty());
        try {
            getConnectedEndPoints().stream()
                    .filter(HttpsConnector::hasBeenUsed)
                    .forEach(connection -> connection.setIdleTimeout(DRAIN_IDLE_TIMEOUT.toMillis()));
            long begun = System.nanoTime();
            while (!(done.isDone() && accepted.stream().allMatch(Socket::isClosed))
                    && System.nanoTime() - begun < DRAIN_TIMEOUT.toNanos()) {
                Thread.sleep(POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            drained = true;
            getConnectedEndPoints().forEach(EndPoint::close);
            accepted.forEach(IO::close);
        }
    }

    private static boolean hasBeenUsed(EndPoint connection) {
        return connection.getConnection() instanceof SslConnection tls
                && tls.getSslEndPoint().getConnection().getMessagesIn() > 0;
    }
}
