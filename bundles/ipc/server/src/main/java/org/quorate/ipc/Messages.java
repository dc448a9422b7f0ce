package org.quorate.ipc;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The headers that all services share. */
public final class Messages {
    /** The maximum size of a message, including its header. */
    public static final int MAX_BYTES = 1 << 20;

    /** The size of a request's header: its ID at offset 0 and its size at 8. */
    public static final int REQUEST_HEADER_BYTES = 16;

    /** The size of the header of a reply or event, which adds a status at offset 16. */
    public static final int HEADER_BYTES = 24;

    private Messages() {}

    /** Creates a reply or an event whose body is zeroed. The position is at the start of the body. */
    public static ByteBuffer create(int id, int size, int status) {
        return ByteBuffer.allocate(size)
                .order(ByteOrder.nativeOrder())
                .putInt(0, id)
                .putInt(8, size)
                .putInt(16, status)
                .position(HEADER_BYTES);
    }
}
