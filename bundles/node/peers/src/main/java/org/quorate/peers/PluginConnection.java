package org.quorate.peers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.peer.PeerConnection;

/** The caller's end of a connection to a plugin. Its failures name that plugin. */
final class PluginConnection implements PeerConnection {
    private interface Transfer {
        int run() throws IOException;
    }

    private final Connection connection;
    private final String plugin;
    private final Runnable onAbandon;
    private final AtomicBoolean timedOut = new AtomicBoolean();

    /** Wraps a connection. {@code onAbandon} runs if it is closed directly after a timeout. */
    PluginConnection(Connection connection, String plugin, Runnable onAbandon) {
        this.connection = connection;
        this.plugin = "plugin " + plugin + " on node " + connection.node();
        this.onAbandon = onAbandon;
    }

    private int explained(Transfer transfer) throws IOException {
        try {
            int result = transfer.run();
            timedOut.set(false);
            return result;
        } catch (SocketTimeoutException e) {
            timedOut.set(true);
            throw new SocketTimeoutException(plugin + " did not respond: " + e.getMessage());
        } catch (IOException e) {
            throw new SocketException(
                    "the connection to " + plugin + " failed: " + e.getMessage() + "; see the log of that node", e);
        }
    }

    @Override
    public InputStream input() {
        var in = connection.input();
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return explained(in::read);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return explained(() -> in.read(bytes, offset, length));
            }

            @Override
            public int available() throws IOException {
                return in.available();
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    @Override
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                explained(() -> {
                    connection.output().write(bytes, offset, length);
                    return length;
                });
            }

            @Override
            public void close() {
                PluginConnection.this.close();
            }
        };
    }

    @Override
    public void close() {
        connection.close();
        if (timedOut.getAndSet(false)) {
            onAbandon.run();
        }
    }

    @Override
    public void timeout(Duration timeout) throws IOException {
        connection.timeout(timeout);
    }

    @Override
    public String node() {
        return connection.node();
    }

    @Override
    public InetAddress localAddress() {
        return connection.localAddress();
    }

    @Override
    public InetAddress remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    public Optional<String> ringLinkNotice() {
        return connection.ringLinkNotice();
    }
}
