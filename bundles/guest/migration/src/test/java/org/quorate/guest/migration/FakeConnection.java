package org.quorate.guest.migration;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import org.quorate.peer.PeerConnection;

/** One end of a loopback connection. */
record FakeConnection(String node, Socket socket, InputStream input, OutputStream output) implements PeerConnection {
    FakeConnection(String node, Socket socket) throws IOException {
        this(node, socket, socket.getInputStream(), socket.getOutputStream());
        socket.setTcpNoDelay(true);
    }

    @Override
    public InetAddress localAddress() {
        return socket.getLocalAddress();
    }

    @Override
    public InetAddress remoteAddress() {
        return socket.getInetAddress();
    }

    @Override
    public void timeout(Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
