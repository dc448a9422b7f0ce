package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A client that follows the protocol only as far as a test wants. It reads the rings through their files. */
final class RawClient implements AutoCloseable {
    static final int REQUEST = 0;
    static final int RESPONSE = 1;
    static final int EVENT = 2;

    final UnixSocket socket = UnixSocket.create();
    final List<FileChannel> headers = new ArrayList<>();
    final List<FileChannel> data = new ArrayList<>();
    private final Poller poller = new Poller();
    private final Arena arena = Arena.ofShared();
    private final int[] positions = new int[3];

    RawClient(String name) throws IOException {
        IpcCall.CONNECT.checked(
                socket.descriptor(), UnixSocket.address(arena, name).address(), 110);
    }

    /** Returns the status of the handshake. */
    int handshake() throws IOException {
        socket.send(arena.allocateFrom(JAVA_INT, -1, 0, 24, 0, Messages.MAX_BYTES, 0));
        var reply = arena.allocate(12328, 8);
        assertThat(receive(reply)).isTrue();
        for (int ring = 0; ring < 3 && reply.get(JAVA_INT, 16) == 0; ring++) {
            var base = reply.getString(40 + 4096L * ring);
            headers.add(FileChannel.open(Path.of(base + "-header"), StandardOpenOption.READ, StandardOpenOption.WRITE));
            data.add(FileChannel.open(Path.of(base + "-data"), StandardOpenOption.READ, StandardOpenOption.WRITE));
        }
        return reply.get(JAVA_INT, 16);
    }

    /** Returns false at the end of the stream. */
    private boolean receive(MemorySegment target) {
        for (long done = 0; done < target.byteSize(); ) {
            poller.await(socket, Poller.READABLE, 100);
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            int count = socket.receive(target.asSlice(done));
            if (count == UnixSocket.CLOSED) {
                return false;
            }
            done += count;
        }
        return true;
    }

    /** Writes a request without announcing it. */
    void write(int id, byte[] body) throws IOException {
        int length = 16 + body.length;
        var chunk = ByteBuffer.allocate(RingFiles.occupied(length)).order(ByteOrder.nativeOrder());
        chunk.putInt(0, length)
                .putInt(4, RingFiles.READY)
                .putInt(8, id)
                .putInt(16, length)
                .put(24, body);
        int first = Math.min(chunk.capacity(), RingFiles.BYTES - positions[REQUEST]);
        data.get(REQUEST).write(chunk.slice(0, first), positions[REQUEST]);
        data.get(REQUEST).write(chunk.position(first), 0);
        positions[REQUEST] = (positions[REQUEST] + chunk.capacity()) % RingFiles.BYTES;
        put(headers.get(REQUEST), 0, positions[REQUEST] / 4);
    }

    void announce() {
        socket.send(arena.allocate(1));
    }

    void send(int id, byte[] body) throws IOException {
        write(id, body);
        announce();
    }

    /** Waits for the next event, and returns its body. */
    byte[] event() throws IOException {
        assertThat(receive(arena.allocate(1))).as("the connection is open").isTrue();
        return next(EVENT);
    }

    /** Returns the body of the next message, which must exist. */
    byte[] next(int ring) throws IOException {
        var prefix = read(ring, 8);
        assertThat(prefix.getInt(4)).isEqualTo(RingFiles.READY);
        int length = prefix.getInt(0);
        var message = read(ring, RingFiles.occupied(length) - 8);
        put(headers.get(ring), 4, positions[ring] / 4);
        return Arrays.copyOfRange(message.array(), Messages.HEADER_BYTES, length);
    }

    private ByteBuffer read(int ring, int bytes) throws IOException {
        var target = ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
        int first = Math.min(bytes, RingFiles.BYTES - positions[ring]);
        data.get(ring).read(target.slice(0, first), positions[ring]);
        data.get(ring).read(target.position(first), 0);
        positions[ring] = (positions[ring] + bytes) % RingFiles.BYTES;
        return target;
    }

    void awaitEnd() {
        var unused = arena.allocate(1);
        while (receive(unused)) {
            // an event's byte
        }
    }

    static void put(FileChannel file, int offset, int value) throws IOException {
        file.write(ByteBuffer.allocate(4).order(ByteOrder.nativeOrder()).putInt(0, value), offset);
    }

    static int get(FileChannel file, int offset) throws IOException {
        var word = ByteBuffer.allocate(4).order(ByteOrder.nativeOrder());
        file.read(word, offset);
        return word.getInt(0);
    }

    @Override
    public void close() throws IOException {
        try (socket;
                poller;
                arena) {
            for (var file : Stream.concat(headers.stream(), data.stream()).toList()) {
                file.close();
            }
        }
    }
}
