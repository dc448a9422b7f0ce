package org.quorate.ipc;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Writes replies or events into their ring, as far as the client has made room. */
final class RingWriter {
    /** The client takes equal positions for an empty ring. */
    private static final int MARGIN_BYTES = 8;

    private final RingFiles ring;
    private final Staging staging;
    private int position;

    /** The client's position when it was last read. */
    private int consumed;

    RingWriter(RingFiles ring, Arena arena) {
        this.ring = ring;
        this.staging = new Staging(arena);
    }

    /** Moves a batch from the head of the queue into the ring, and returns the written messages. */
    List<ByteBuffer> write(Queue<ByteBuffer> messages) throws IOException {
        if (messages.isEmpty()) {
            return List.of();
        }
        int wanted = Math.max(
                Staging.BATCH_BYTES, RingFiles.occupied(messages.element().capacity()));
        if (free() < wanted) {
            consumed = ring.position(RingFiles.End.READ);
        }
        int room = Math.min(wanted, free());
        var written = new ArrayList<ByteBuffer>();
        int bytes = 0;
        while (!messages.isEmpty()
                && bytes + RingFiles.occupied(messages.element().capacity()) <= room) {
            bytes += RingFiles.occupied(messages.element().capacity());
            written.add(messages.remove());
        }
        if (bytes > 0) {
            ring.write(encode(written, bytes), position);
            position = ring.advance(RingFiles.End.WRITE, position, bytes);
            ring.countUnread(written.size());
        }
        return written;
    }

    private ByteBuffer encode(List<ByteBuffer> messages, int bytes) {
        var batch = staging.take(bytes);
        int at = 0;
        for (var message : messages) {
            int length = message.capacity();
            batch.putInt(at, length)
                    .putInt(at + Integer.BYTES, RingFiles.READY)
                    .put(at + RingFiles.PREFIX_BYTES, message, 0, length);
            at += RingFiles.occupied(length);
        }
        return batch;
    }

    private int free() {
        return RingFiles.BYTES - Math.floorMod(position - consumed, RingFiles.BYTES) - MARGIN_BYTES;
    }
}
