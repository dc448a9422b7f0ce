package org.quorate.config.catchup;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.config.AuthKey;
import org.quorate.config.LocalAddresses;

/** Answers the calls of other nodes with this node's offer. Thread safe. */
public final class OfferListener implements AutoCloseable {
    /** The last of the TCP ports that firewalls open between nodes for migrations, which take the first free one. */
    public static final int PORT = 60_050;

    private static final System.Logger LOG = System.getLogger(OfferListener.class.getName());

    // These bound what a caller without the key can occupy.
    private static final int MAX_CALLS = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final Supplier<Optional<AuthKey>> key;
    private final Supplier<Offer> own;
    private final Consumer<Offer> received;
    private final Semaphore calls = new Semaphore(MAX_CALLS);
    private final Map<InetAddress, ServerSocket> servers = new HashMap<>();
    private final Set<InetAddress> reported = new HashSet<>();
    private boolean closed;

    /** Creates a listener without addresses. The arguments are called on the thread of each connection. */
    public OfferListener(Supplier<Optional<AuthKey>> key, Supplier<Offer> own, Consumer<Offer> received) {
        this.key = key;
        this.own = own;
        this.received = received;
    }

    /** Listens on exactly these addresses. One that cannot be bound yet is tried again by the next call. */
    public synchronized void listenOn(Collection<InetAddress> addresses) {
        for (var server : Map.copyOf(servers).entrySet()) {
            if (!addresses.contains(server.getKey()) || server.getValue().isClosed()) {
                close(server.getValue());
                servers.remove(server.getKey());
            }
        }
        for (var address : addresses) {
            if (!closed && !servers.containsKey(address)) {
                bind(address);
            }
        }
    }

    private void bind(InetAddress address) {
        try {
            var server = new ServerSocket(PORT, 0, address);
            servers.put(address, server);
            Thread.ofVirtual().name("quorate-conf-listener").start(() -> accept(server));
        } catch (IOException e) {
            if (LocalAddresses.system().contains(address) && reported.add(address)) {
                LOG.log(
                        Level.WARNING,
                        "cannot listen on " + address.getHostAddress() + ", TCP port " + PORT + " ("
                                + e.getMessage()
                                + "); until the port is free, outdated nodes cannot fetch corosync.conf from there");
            }
        }
    }

    private void accept(ServerSocket server) {
        try (server) {
            while (true) {
                var socket = server.accept();
                if (calls.tryAcquire()) {
                    Thread.ofVirtual().start(() -> answerInTime(socket));
                } else {
                    socket.close();
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "no longer listening on {0}: {1}", server.getInetAddress(), e.getMessage());
        }
    }

    private void answerInTime(Socket socket) {
        try {
            var _ = Thread.ofVirtual()
                    .name("quorate-conf-answer")
                    .start(() -> answer(socket))
                    .join(TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            close(socket);
            calls.release();
        }
    }

    private void answer(Socket socket) {
        key.get().ifPresent(secret -> {
            try {
                received.accept(OfferProtocol.answer(socket, secret, own.get()));
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "no corosync.conf is sent to {0}: {1}", socket.getInetAddress(), e.getMessage());
            } finally {
                secret.clear();
            }
        });
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The descriptor is released in any case.
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        listenOn(List.of());
    }
}
