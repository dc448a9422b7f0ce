package org.quorate.peers;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.quorate.access.PinnedServer;
import org.quorate.peers.Message.Offer;
import org.quorate.peers.Message.Request;

/** Both sides of a new TCP connection: the connection ID, TLS if requested, and then the proofs of the listener and the caller. */
final class Handshake {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The ports that Proxmox VE's firewall opens for migration. */
    private static final int FIRST_PORT = 60_000;

    private static final int LAST_PORT = 60_050;
    private static final int ID_TIMEOUT_MILLIS = 5000;

    private Handshake() {}

    static ServerSocket listen(InetAddress address) throws IOException {
        for (int port = FIRST_PORT; ; port++) {
            try {
                return new ServerSocket(port, 0, address);
            } catch (BindException e) {
                if (port == LAST_PORT) {
                    throw new IOException(
                            "it cannot listen on " + address.getHostAddress() + ", ports " + FIRST_PORT + " to "
                                    + LAST_PORT + ": " + e.getMessage(),
                            e);
                }
            }
        }
    }

    /** Waits for the connection that begins with the ID, and drops others, such as those of a port scan. */
    static Socket accept(ServerSocket server, String id) throws IOException {
        var expected = id.getBytes(US_ASCII);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
            if (left <= 0) {
                throw new SocketTimeoutException("the caller did not connect");
            }
            server.setSoTimeout((int) left);
            var tcp = server.accept();
            try {
                tcp.setSoTimeout(ID_TIMEOUT_MILLIS);
                if (Arrays.equals(expected, tcp.getInputStream().readNBytes(expected.length))) {
                    return tcp;
                }
            } catch (IOException _) {
                // Not the caller.
            }
            tcp.close();
        }
    }

    /** Authenticates an accepted connection, and returns the socket that carries its data. */
    static Socket answer(Socket tcp, Request request, Credentials own) throws IOException, GeneralSecurityException {
        configure(tcp);
        var top = request.encrypted()
                ? modern(own.serverContext().getSocketFactory().createSocket(tcp, null, true))
                : tcp;
        own.prove(top, statement("listener", request));
        Credentials.verify(top, statement("caller", request), request.fingerprint());
        return top;
    }

    /** Authenticates a socket that is connected to the offered address, and returns the socket that carries its data. */
    static Socket call(Socket tcp, Request request, Offer offer, Credentials own)
            throws IOException, GeneralSecurityException {
        configure(tcp);
        tcp.getOutputStream().write(request.id().getBytes(US_ASCII));
        var top = request.encrypted()
                ? modern(new PinnedServer(Optional.of(offer.fingerprint()))
                        .context()
                        .getSocketFactory()
                        .createSocket(tcp, offer.address(), offer.port(), true))
                : tcp;
        Credentials.verify(top, statement("listener", request), offer.fingerprint());
        own.prove(top, statement("caller", request));
        return top;
    }

    private static void configure(Socket tcp) throws IOException {
        tcp.setTcpNoDelay(true);
        tcp.setSoTimeout((int) TIMEOUT.toMillis());
    }

    private static Socket modern(Socket tls) {
        ((SSLSocket) tls).setEnabledProtocols(new String[] {"TLSv1.3"});
        return tls;
    }

    private static String statement(String role, Request request) {
        return "quorate peer " + role + " " + request.id() + " " + request.service() + " " + request.encrypted();
    }
}
