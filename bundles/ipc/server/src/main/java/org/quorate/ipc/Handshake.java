package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The first request of a client, and the reply that names its rings. */
final class Handshake {
    private static final int ID = -1;
    private static final int REQUEST_BYTES = 24;
    private static final int REPLY_BYTES = 12328;
    private static final int SHARED_MEMORY = 1;
    private static final int NAMES_OFFSET = 40;
    private static final int NAME_BYTES = 4096;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final UnixSocket socket;
    private final Poller poller;
    private final BooleanSupplier cancelled;
    private final long deadline = System.nanoTime() + TIMEOUT.toNanos();

    Handshake(UnixSocket socket, Poller poller, BooleanSupplier cancelled) {
        this.socket = socket;
        this.poller = poller;
        this.cancelled = cancelled;
    }

    /** Waits for the request. The size that it asks for is not used, because clients accept the size that is granted. */
    void receive() throws IOException {
        try (var arena = Arena.ofConfined()) {
            var request = arena.allocate(REQUEST_BYTES, Integer.BYTES);
            for (int done = 0; done < REQUEST_BYTES; ) {
                await(Poller.READABLE);
                done += transferred(socket.receive(request.asSlice(done)));
            }
            if (request.get(JAVA_INT, 0) != ID) {
                throw new IOException("it does not use the protocol of libqb");
            }
        }
    }

    void refuse(int errno) throws IOException {
        send(Messages.create(ID, REPLY_BYTES, -errno));
    }

    /** Sends the base names of the rings for requests, replies and events. */
    void accept(List<String> rings) throws IOException {
        var reply = Messages.create(ID, REPLY_BYTES, 0).putInt(SHARED_MEMORY).putInt(Messages.MAX_BYTES);
        for (int i = 0; i < rings.size(); i++) {
            reply.put(NAMES_OFFSET + i * NAME_BYTES, rings.get(i).getBytes(UTF_8));
        }
        send(reply);
    }

    private void send(ByteBuffer reply) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var bytes = arena.allocateFrom(JAVA_BYTE, reply.array());
            for (int done = 0; done < REPLY_BYTES; ) {
                await(Poller.WRITABLE);
                done += transferred(socket.send(bytes.asSlice(done)));
            }
        }
    }

    private void await(int state) throws IOException {
        if (cancelled.getAsBoolean()) {
            throw new EOFException();
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (!poller.await(socket, state, (int) Math.max(0, millis)) && millis <= 0) {
            throw new IOException("it has not completed the handshake within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private static int transferred(int bytes) throws EOFException {
        if (bytes == UnixSocket.CLOSED) {
            throw new EOFException();
        }
        return bytes;
    }
}
