package org.quorate.guest.migration;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.quorate.peer.PeerConnection;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.threads.Supervised;

/**
 * Exchanges frames with another node: a length of four bytes, then the content. Heartbeats distinguish a busy node from a lost one. One
 * thread may receive while others send.
 */
final class Channel implements AutoCloseable {
    /** The name of the peer service. Change the number with any incompatible change of the protocol. */
    static final String SERVICE = "guest.migration.1";

    static final int MAX_FRAME_BYTES = 1 << 20;

    private static final int HEARTBEAT = -1;
    private static final long HEARTBEAT_SECONDS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final PeerConnection connection;
    private final DataInputStream input;
    private final ReentrantLock sending = new ReentrantLock();
    private volatile List<SpaceGuard> guards = List.of();
    private final CountDownLatch closed = new CountDownLatch(1);
    private OptionalLong deadlineNanos = OptionalLong.empty();

    /** The other node has refused a request. The channel stays usable. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    Channel(PeerConnection connection) throws IOException {
        this.connection = connection;
        input = new DataInputStream(new BufferedInputStream(connection.input()));
        connection.timeout(TIMEOUT);
        Thread.ofVirtual().name("quorate-migration-heartbeat").start(Supervised.logged(this::beat));
    }

    static Channel open(Services services, String node, boolean encrypted, Optional<String> network)
            throws IOException, InterruptedException {
        var connection = services.peers().connect(node, SERVICE, encrypted, network);
        try {
            return new Channel(connection);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    String node() {
        return connection.node();
    }

    String address() {
        return connection.remoteAddress().getHostAddress();
    }

    /** Returns the network that contains only the other node's address. */
    String network() {
        return address() + (address().contains(":") ? "/128" : "/32");
    }

    Optional<String> ringLinkNotice() {
        return connection.ringLinkNotice();
    }

    void send(Message message) throws IOException {
        var bytes = message.encode();
        send(bytes, bytes.length);
    }

    /** Sends the start of an array. Streams mark their end with an empty frame. */
    void send(byte[] bytes, int length) throws IOException {
        write(ByteBuffer.allocate(Integer.BYTES + length).putInt(length).put(bytes, 0, length));
    }

    void sendEnd() throws IOException {
        send(new byte[0], 0);
    }

    void sendError(Exception failure) throws IOException {
        send(Message.of("error").with("text", Failures.describe(failure)));
    }

    /** Sends a line for the task log of the other node, if it can still be reached. */
    void sendLog(String line) {
        try {
            send(Message.of("log").with("text", line));
        } catch (IOException _) {
            // The next receive reports the loss of the connection.
        }
    }

    byte[] receiveFrame() throws IOException {
        requireSpace();
        try {
            int length = input.readInt();
            while (length == HEARTBEAT) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted");
                }
                if (deadlineNanos.isPresent() && deadlineNanos.getAsLong() - System.nanoTime() < 0) {
                    throw new IOException("the node has not replied in time");
                }
                length = input.readInt();
            }
            if (length < 0 || length > MAX_FRAME_BYTES) {
                throw new IOException("invalid frame length " + length);
            }
            var frame = new byte[length];
            input.readFully(frame);
            return frame;
        } catch (IOException e) {
            throw lost(e);
        }
    }

    Message receive() throws IOException {
        return Message.decode(receiveFrame());
    }

    /** Waits for a message with this operation, and passes on the log lines before it. */
    Message expect(String operation, Consumer<String> log) throws IOException {
        while (true) {
            var message = receive();
            if (message.operation().equals(operation)) {
                return message;
            }
            switch (message.operation()) {
                case "log" -> log.accept("[" + node() + "] " + message.optional("text"));
                case "error" -> throw new RefusedException("node " + node() + ": " + message.optional("text"));
                default -> {} // the reply to a request that the caller has abandoned
            }
        }
    }

    /** As {@link #expect(String, Consumer)}, but gives the connection up at the first heartbeat after the timeout. */
    Message expect(String operation, Duration timeout, Consumer<String> log) throws IOException {
        deadlineNanos = OptionalLong.of(System.nanoTime() + timeout.toNanos());
        try {
            return expect(operation, log);
        } finally {
            deadlineNanos = OptionalLong.empty();
        }
    }

    Message call(Message request, Consumer<String> log) throws IOException {
        send(request);
        return expect(request.operation(), log);
    }

    private void write(ByteBuffer frame) throws IOException {
        sending.lock();
        try {
            connection.output().write(frame.array());
        } catch (IOException e) {
            throw lost(e);
        } finally {
            sending.unlock();
        }
    }

    private IOException lost(IOException cause) {
        close();
        var reason = cause instanceof EOFException ? "the node has closed it" : Failures.describe(cause);
        return new IOException("lost the connection to node " + node() + ": " + reason, cause);
    }

    private void beat() {
        try {
            while (!closed.await(HEARTBEAT_SECONDS, TimeUnit.SECONDS)) {
                sending.lock();
                try {
                    connection
                            .output()
                            .write(ByteBuffer.allocate(Integer.BYTES)
                                    .putInt(HEARTBEAT)
                                    .array());
                } finally {
                    sending.unlock();
                }
            }
        } catch (IOException | InterruptedException _) {
            // The receiver first reads what has arrived, and then meets the same failure.
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            connection.close();
        } catch (IOException _) {
            // Nothing is left to release.
        }
    }

    /** Makes {@link #receiveFrame} fail once a storage that the frames are written to has reached its reserve. */
    void guard(List<SpaceGuard> storages) {
        guards = storages;
    }

    private void requireSpace() throws IOException {
        try {
            for (var guard : guards) {
                guard.check();
            }
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
