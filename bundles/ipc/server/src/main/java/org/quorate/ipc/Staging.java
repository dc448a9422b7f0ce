package org.quorate.ipc;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A native buffer that grows up to the size of a ring, so that an idle connection needs little memory. */
final class Staging {
    /** Small messages are copied in batches of this size. */
    static final int BATCH_BYTES = 128 * 1024;

    private final Arena arena;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    Staging(Arena arena) {
        this.arena = arena;
    }

    /** Returns a buffer with this limit, and invalidates the previous one. */
    ByteBuffer take(int bytes) {
        if (bytes > buffer.capacity()) {
            int size = Math.min(RingFiles.BYTES, 4 * Integer.highestOneBit(bytes));
            buffer = arena.allocate(size, Long.BYTES).asByteBuffer().order(ByteOrder.nativeOrder());
        }
        return buffer.clear().limit(bytes);
    }
}
