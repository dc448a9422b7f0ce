package org.quorate.ipc;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Moves the requests, replies and events of an established connection. Each request and event has one byte on the socket. */
final class Exchange {
    /** The value of flow control that stops only a client's group messages; its other calls wait. */
    private static final int SLOW_DOWN = 2;

    /** Nothing signals that a full ring or a busy service has room again, so both are retried with a growing delay. */
    private static final int MAX_RETRY_MILLIS = 32;

    /** How long the requests of a client that has exited are still handled. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    private static final int SOCKET_BYTES = 4096;

    private final UnixSocket socket;
    private final RingDirectory directory;
    private final EventBacklog backlog;
    private final RingFiles requestRing;
    private final RingReader reader;
    private final RingWriter replyWriter;
    private final RingWriter eventWriter;
    private final MemorySegment bytes;
    private final Queue<ByteBuffer> requests = new ArrayDeque<>();
    private final Queue<ByteBuffer> replies = new ArrayDeque<>();
    private Queue<ByteBuffer> events = new ArrayDeque<>();

    /** Requests that are still in the ring. */
    private long announced;

    /** Events in the ring whose bytes are not sent yet. */
    private long owed;

    private boolean slowed;
    private OptionalLong closedAt = OptionalLong.empty();

    Exchange(UnixSocket socket, RingDirectory directory, EventBacklog backlog, Arena arena) throws IOException {
        this.socket = socket;
        this.directory = directory;
        this.backlog = backlog;
        requestRing = directory.create("request", arena);
        reader = new RingReader(requestRing, arena);
        replyWriter = new RingWriter(directory.create("response", arena), arena);
        eventWriter = new RingWriter(directory.create("event", arena), arena);
        bytes = arena.allocate(SOCKET_BYTES);
    }

    /** Returns the names for the handshake. */
    List<String> rings() {
        return Stream.of("request", "response", "event").map(directory::base).toList();
    }

    /** Writes a reply at once if the ring has room. */
    void reply(ByteBuffer message) throws IOException {
        replies.add(message);
        replyWriter.write(replies);
    }

    /** Returns when the client has exited, or on request. Throws if the client violates the protocol. */
    void run(IpcSession session, Poller poller, BooleanSupplier stopped) throws IOException, InterruptedException {
        int retryMillis = 0;
        while (!stopped.getAsBoolean()) {
            boolean progress = handleRequests(session) | writeEvents();
            boolean requestsWait = announced > 0 || !requests.isEmpty();
            if (closedAt.isPresent()
                    && (!requestsWait || System.nanoTime() - closedAt.getAsLong() > LINGER.toNanos())) {
                return;
            }
            retryMillis = progress ? 0 : Math.clamp(2L * retryMillis, 1, MAX_RETRY_MILLIS);
            boolean pending = requestsWait || !replies.isEmpty() || !events.isEmpty();
            int wanted = closedAt.isPresent() ? Poller.NOTHING : Poller.READABLE | (owed > 0 ? Poller.WRITABLE : 0);
            if (poller.await(socket, wanted, pending ? retryMillis : Poller.NO_TIMEOUT)) {
                receive();
            }
        }
    }

    private void receive() {
        int received = socket.receive(bytes);
        if (received == UnixSocket.CLOSED) {
            closedAt = OptionalLong.of(System.nanoTime());
        } else if (received > 0) {
            announced += received;
            directory.unlink(); // the client has opened its rings, so nothing stays behind even if the node is killed
        }
    }

    /** Handles one batch. A client that does not read its replies is not served until it does. */
    private boolean handleRequests(IpcSession session) throws IOException, InterruptedException {
        boolean progress = !replyWriter.write(replies).isEmpty();
        if (requests.isEmpty() && announced > 0) {
            reader.read(announced, requests);
            announced -= requests.size();
        }
        while (replies.isEmpty() && !requests.isEmpty()) {
            var request = requests.element();
            if (!session.handle(request.getInt(0), request.clear())) {
                break;
            }
            requests.remove();
            progress = true;
        }
        if (slowed == requests.isEmpty()) {
            slowed = !slowed;
            requestRing.flowControl(slowed ? SLOW_DOWN : 0);
        }
        return progress;
    }

    private boolean writeEvents() throws IOException {
        if (events.isEmpty()) {
            events = backlog.take();
        }
        var written = eventWriter.write(events);
        backlog.written(written);
        if (events.isEmpty()) {
            events = backlog.take(); // their wakeup may have been consumed already
        }
        owed += written.size();
        if (owed > 0) {
            owed -= Math.max(0, socket.send(bytes.asSlice(0, Math.min(owed, SOCKET_BYTES))));
        }
        return !written.isEmpty();
    }
}
