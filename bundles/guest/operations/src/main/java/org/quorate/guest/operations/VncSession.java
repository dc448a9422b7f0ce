package org.quorate.guest.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.quorate.access.Caller;
import org.quorate.support.Relay;
import org.quorate.threads.Supervised;

/** One ticket for the display of a VM, and the connection that uses it. Thread safe. */
final class VncSession {
    static final Duration TICKET_LIFETIME = Duration.ofSeconds(10);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final SecureRandom RANDOM = new SecureRandom();

    private record Viewer(Caller caller, ByteChannel channel) {}

    final String user;
    final int port;
    final String password = randomText(RfbHandshake.PASSWORD_CHARS);
    final String ticket = "%s:PVEVNC:%08X::%s".formatted(password, Instant.now().getEpochSecond(), randomText(32));

    private final long vmid;
    private final CompletableFuture<Viewer> connection = new CompletableFuture<>();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final AtomicBoolean claimed = new AtomicBoolean();

    VncSession(String user, long vmid, int port) {
        this.user = user;
        this.vmid = vmid;
        this.port = port;
    }

    private static String randomText(int length) {
        var bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes).substring(0, length);
    }

    boolean accepts(String caller, long guest, String given) {
        return !claimed.get()
                && user.equals(caller)
                && vmid == guest
                && MessageDigest.isEqual(ticket.getBytes(UTF_8), given.getBytes(UTF_8));
    }

    /** Uses up the ticket. Only the first call returns true. */
    boolean claim() {
        return claimed.compareAndSet(false, true);
    }

    void attach(Caller caller, ByteChannel client) throws IOException {
        if (!connection.complete(new Viewer(caller, client))) {
            client.close();
        }
    }

    void end(String reason) {
        failure.complete(reason);
        connection.completeExceptionally(new IOException(reason));
    }

    /** Waits for the client, and serves it until either side disconnects or {@code admitted} turns false. */
    void serve(Path display, Duration lifetime, Predicate<Caller> admitted) throws IOException, InterruptedException {
        var viewer = awaitClient(lifetime);
        try (var client = viewer.channel();
                var server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            // This thread must not block on either peer, so that it can end the session at any stage.
            Thread.ofVirtual().name("quorate-vnc").start(Supervised.logged(() -> connect(client, server, display)));
            do {
                try {
                    throw new IOException(failure.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
                } catch (TimeoutException | ExecutionException _) {
                    if (!admitted.test(viewer.caller())) {
                        throw new IOException("access to VM " + vmid + " was revoked");
                    }
                }
            } while (client.isOpen());
        }
    }

    private Viewer awaitClient(Duration lifetime) throws IOException, InterruptedException {
        try {
            return connection
                    .orTimeout(lifetime.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            claimed.set(true);
            throw new IOException(
                    failure.getNow("no client has opened vncwebsocket within " + lifetime.toSeconds() + " s"), e);
        }
    }

    private void connect(ByteChannel client, SocketChannel server, Path display) {
        try {
            new RfbHandshake(client).admitClient(password, RANDOM);
            server.connect(UnixDomainSocketAddress.of(display));
            new RfbHandshake(server).joinServer();
            Relay.start(client, server);
        } catch (IOException e) {
            end("cannot show VM " + vmid + ": "
                    + Objects.requireNonNullElse(e.getMessage(), "the connection was closed"));
        }
    }
}
