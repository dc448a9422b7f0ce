package org.quorate.quorum.qnetd;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/** A connection to a QNetd server, after both have agreed whether it is secured. */
final class Connection implements AutoCloseable {
    private static final int NOT_SUPPORTED = 0;
    private static final int REQUIRED = 2;

    private final Socket socket;
    private final DataInputStream in;

    private Connection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
    }

    static Connection open(QnetdSettings settings, Certificates certificates) throws IOException, InterruptedException {
        var plain = new Socket();
        try {
            plain.connect(
                    new InetSocketAddress(settings.net().host(), settings.net().port()), settings.heartbeatMillis());
            plain.setSoTimeout(settings.heartbeatMillis());
            var connection = new Connection(plain);
            connection.send(
                    Message.of(Kind.PREINIT).number(Option.SEQUENCE, 1).text(Option.CLUSTER_NAME, settings.cluster()));
            var reply = connection.read();
            if (reply.kind() != Kind.PREINIT_REPLY) {
                throw new IOException("unexpected reply " + reply + "; check that the server is corosync-qnetd");
            }
            if (isSecured(settings, (int) reply.number(Option.TLS_SUPPORTED).orElse(NOT_SUPPORTED))) {
                connection = connection.secured(settings, certificates);
            }
            connection.socket.setSoTimeout(0);
            return connection;
        } catch (IOException | InterruptedException e) {
            plain.close();
            throw e;
        }
    }

    private static boolean isSecured(QnetdSettings settings, int offered) throws IOException {
        var wanted = settings.net().tls();
        if (wanted.equals("required") && offered == NOT_SUPPORTED) {
            throw new IOException("the QNetd server does not support TLS, but quorum.device.net.tls is required");
        }
        if (wanted.equals("off") && offered == REQUIRED) {
            throw new IOException("the QNetd server requires TLS, but quorum.device.net.tls is off");
        }
        return !wanted.equals("off") && offered != NOT_SUPPORTED;
    }

    private Connection secured(QnetdSettings settings, Certificates certificates)
            throws IOException, InterruptedException {
        var context = certificates.context();
        send(Message.of(Kind.START_TLS).number(Option.SEQUENCE, 2));
        var secure = (SSLSocket) context.getSocketFactory()
                .createSocket(socket, settings.net().host(), settings.net().port(), true);
        secure.startHandshake();
        Certificates.check(secure);
        return new Connection(secure);
    }

    /** Returns whether TLS is in use, as {@code corosync-qdevice-tool} prints it. */
    String tlsState() {
        if (socket instanceof SSLSocket secure) {
            return secure.getSession().getLocalCertificates() == null ? "Yes" : "Yes (client certificate sent)";
        }
        return "No";
    }

    void send(Message message) throws IOException {
        socket.getOutputStream().write(message.encode());
    }

    /** Waits for the next message. */
    Message read() throws IOException {
        return Message.read(in);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
