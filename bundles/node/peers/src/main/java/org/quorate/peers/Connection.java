package org.quorate.peers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.quorate.peer.PeerConnection;

/** An authenticated socket whose reads and writes have a timeout. */
final class Connection implements PeerConnection {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private final String node;
    private final Optional<String> notice;
    private final Socket tcp;
    private final InputStream input;
    private final OutputStream output;
    private final ScheduledExecutorService timer;
    private volatile Duration timeout = DEFAULT_TIMEOUT;
    private volatile boolean stalled;

    /** Wraps {@code top}, which is either {@code tcp} or the TLS socket over it. */
    Connection(String node, Socket tcp, Socket top, ScheduledExecutorService timer, Optional<String> notice)
            throws IOException {
        this.notice = notice;
        this.node = node;
        this.tcp = tcp;
        this.timer = timer;
        input = top.getInputStream();
        output = new TimedOutput(top.getOutputStream());
        tcp.setKeepAlive(true);
        timeout(DEFAULT_TIMEOUT);
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public Optional<String> ringLinkNotice() {
        return notice;
    }

    @Override
    public InetAddress localAddress() {
        return tcp.getLocalAddress();
    }

    @Override
    public InetAddress remoteAddress() {
        return tcp.getInetAddress();
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void timeout(Duration timeout) throws IOException {
        tcp.setSoTimeout(Math.clamp(timeout.toMillis(), timeout.isZero() ? 0 : 1, Integer.MAX_VALUE));
        this.timeout = timeout;
    }

    /** Closes only the TCP socket, because closing a TLS socket waits for a blocked writer. */
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (IOException _) {
            // The descriptor is released in any case.
        }
    }

    private final class TimedOutput extends OutputStream {
        private final OutputStream out;

        TimedOutput(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            var limit = timeout;
            if (limit.isZero()) {
                out.write(bytes, offset, length);
                return;
            }
            try {
                var abort = timer.schedule(this::abort, limit.toNanos(), TimeUnit.NANOSECONDS);
                try {
                    out.write(bytes, offset, length);
                } finally {
                    abort.cancel(false);
                }
            } catch (RejectedExecutionException _) {
                throw new SocketException(
                        "the connection to node " + node + " ended because this node's peers bundle stopped");
            } catch (IOException e) {
                throw stalled
                        ? new SocketTimeoutException(
                                "node " + node + " accepted no data for " + limit.toSeconds() + " s")
                        : e;
            }
        }

        private void abort() {
            stalled = true;
            Connection.this.close();
        }

        @Override
        public void close() {
            Connection.this.close();
        }
    }
}
