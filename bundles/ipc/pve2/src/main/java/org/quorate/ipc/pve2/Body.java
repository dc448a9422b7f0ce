package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.quorate.ipc.Messages;

/** Reads the fields of a request in order. A field that is incomplete fails with {@code EINVAL}. */
final class Body {
    private static final int NAME_BYTES = 256;

    private final ByteBuffer bytes;

    Body(ByteBuffer request) {
        bytes = request.duplicate().position(Messages.REQUEST_HEADER_BYTES);
    }

    int remaining() {
        return bytes.remaining();
    }

    byte[] bytes(int count) throws Refusal {
        Refusal.require(count <= bytes.remaining());
        var field = new byte[count];
        bytes.get(field);
        return field;
    }

    int u8() throws Refusal {
        return Byte.toUnsignedInt(bytes(1)[0]);
    }

    long u32() throws Refusal {
        return Integer.toUnsignedLong(ByteBuffer.wrap(bytes(Integer.BYTES))
                .order(ByteOrder.nativeOrder())
                .getInt());
    }

    /** Reads a text that ends with a NUL. */
    String text() throws Refusal {
        int end = bytes.position();
        while (end < bytes.limit() && bytes.get(end) != 0) {
            end++;
        }
        var field = bytes(end - bytes.position() + 1);
        return new String(field, 0, field.length - 1, UTF_8);
    }

    /** Reads a field of fixed size, whose last byte counts as NUL. */
    String name() throws Refusal {
        return new String(bytes(NAME_BYTES), 0, NAME_BYTES - 1, UTF_8).split("\0", -1)[0];
    }

    /** Checks that no bytes are left. */
    void end() throws Refusal {
        Refusal.require(!bytes.hasRemaining());
    }
}
