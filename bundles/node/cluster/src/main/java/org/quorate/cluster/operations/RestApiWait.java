package org.quorate.cluster.operations;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.command.CommandFailedException;

/** Waits for the REST API on behalf of {@code pvecm token}, and explains why it is not available. */
final class RestApiWait {
    /** The framework property that holds the value of {@code --rest}. */
    static final String LISTEN = "quorate.rest";

    private static final long POLL_MILLIS = 100;

    private final @Nullable String listen;
    private final BooleanSupplier onlyLoopback;
    private final Duration timeout;

    /** @param listen the value of {@code --rest}, or null without that option */
    RestApiWait(@Nullable String listen) {
        this(listen, RestApiWait::hasOnlyLoopback, Duration.ofSeconds(30));
    }

    RestApiWait(@Nullable String listen, BooleanSupplier onlyLoopback, Duration timeout) {
        this.listen = listen;
        this.onlyLoopback = onlyLoopback;
        this.timeout = timeout;
    }

    /** Returns a service of the REST API as soon as it exists. Fails at once if waiting cannot help. */
    <T> T await(Supplier<@Nullable T> service) throws CommandFailedException, InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            var found = service.get();
            if (found != null) {
                return found;
            }
            if (listen == null) {
                throw new CommandFailedException(
                        "token: machines join over the REST API, which this node does not have;"
                                + " start it with 'quorate node --rest 8006'");
            }
            var port = listen.substring(listen.lastIndexOf(':') + 1);
            if (isWildcard(listen) && onlyLoopback.getAsBoolean()) {
                throw new CommandFailedException("token: this machine has only loopback addresses, so '--rest " + listen
                        + "' gives no address to join at; configure a network address and restart the node, or, for nodes"
                        + " on this machine, start it with '--rest 127.0.0.1:" + port + "'");
            }
            if (System.nanoTime() - begun >= timeout.toNanos()) {
                throw new CommandFailedException("token: the REST API (--rest " + listen + ") is not ready after "
                        + timeout.toSeconds()
                        + " s; check that the port is free, that the address existed when the node"
                        + " started, and that the node has quorum to create its certificate; see the node's log");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean isWildcard(String listen) {
        int colon = listen.lastIndexOf(':');
        try {
            return colon < 0
                    || InetAddress.ofLiteral(listen.substring(0, colon)).isAnyLocalAddress();
        } catch (IllegalArgumentException _) {
            return false; // a host name
        }
    }

    /** The HTTP server does not announce loopback addresses unless it is bound to one. */
    private static boolean hasOnlyLoopback() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .allMatch(InetAddress::isLoopbackAddress);
        } catch (SocketException _) {
            return false; // unknown, so the caller waits
        }
    }
}
