package org.quorate.ipc;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Queue;

/** Copies requests out of their ring, so that the client cannot change one after it was checked. */
final class RingReader {
    private final RingFiles ring;
    private final Staging staging;
    private int position;

    RingReader(RingFiles ring, Arena arena) {
        this.ring = ring;
        this.staging = new Staging(arena);
    }

    /** Moves at least one and at most {@code announced} requests into the queue. They are valid until the next call. */
    void read(long announced, Queue<ByteBuffer> requests) throws IOException {
        int available = Math.floorMod(ring.position(RingFiles.End.WRITE) - position, RingFiles.BYTES);
        if (available < RingFiles.PREFIX_BYTES) {
            throw new IOException("it has announced a request that is not in the ring");
        }
        var batch = copy(Math.min(available, Staging.BATCH_BYTES));
        int first = RingFiles.occupied(length(batch, 0));
        if (first > batch.limit()) {
            batch = copy(Math.min(available, first));
        }
        int at = 0;
        int count = 0;
        while (count < announced && at + RingFiles.PREFIX_BYTES <= batch.limit()) {
            int length = length(batch, at);
            if (at + RingFiles.occupied(length) > batch.limit()) {
                break;
            }
            requests.add(batch.slice(at + RingFiles.PREFIX_BYTES, length).order(ByteOrder.nativeOrder()));
            at += RingFiles.occupied(length);
            count++;
        }
        if (count == 0) {
            throw new IOException("it has sent a request that is longer than the content of the ring");
        }
        ring.countUnread(-count);
        position = ring.advance(RingFiles.End.READ, position, at);
    }

    private ByteBuffer copy(int bytes) throws IOException {
        var batch = staging.take(bytes);
        ring.read(batch, position);
        return batch;
    }

    private static int length(ByteBuffer batch, int at) throws IOException {
        int length = batch.getInt(at);
        if (batch.getInt(at + Integer.BYTES) != RingFiles.READY) {
            throw new IOException("it has announced a request that is not complete");
        }
        if (length < Messages.REQUEST_HEADER_BYTES || length > Messages.MAX_BYTES) {
            throw new IOException("it has sent a request of " + Integer.toUnsignedString(length)
                    + " bytes; the limits are " + Messages.REQUEST_HEADER_BYTES + " and " + Messages.MAX_BYTES);
        }
        return length;
    }
}
