package org.quorate.quorum.qnetd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.quorate.ring.RingId;

/**
 * One message. All fields are big endian.
 * <pre>
 * | kind u16 | bytes of the options u32 | options: | option u16 | bytes u16 | value | |
 * </pre>
 * What is not known is passed over, and of an option that stands there twice the last one counts.
 */
final class Message {
    /** What the server takes before it says how much, and more than it ever sends. */
    private static final int MAX_BYTES = 32_768;

    private static final int HEADER_BYTES = 6;

    private final Kind kind;
    private final List<ByteBuffer> written = new ArrayList<>();
    private final Map<Option, byte[]> read = new EnumMap<>(Option.class);

    private Message(Kind kind) {
        this.kind = kind;
    }

    // ---- to be sent

    static Message of(Kind kind) {
        return new Message(kind);
    }

    Message bytes(Option option, byte[] value) {
        written.add(ByteBuffer.allocate(4 + value.length)
                .putShort((short) option.ordinal())
                .putShort((short) value.length)
                .put(value)
                .flip());
        return this;
    }

    Message text(Option option, String value) {
        return bytes(option, value.getBytes(UTF_8));
    }

    Message small(Option option, int value) {
        return bytes(option, new byte[] {(byte) value});
    }

    Message medium(Option option, int... values) {
        var bytes = ByteBuffer.allocate(2 * values.length);
        Arrays.stream(values).forEach(value -> bytes.putShort((short) value));
        return bytes(option, bytes.array());
    }

    Message number(Option option, int value) {
        return bytes(option, ByteBuffer.allocate(4).putInt(value).array());
    }

    Message large(Option option, long value) {
        return bytes(option, ByteBuffer.allocate(8).putLong(value).array());
    }

    Message ring(RingId ring) {
        return bytes(Option.RING_ID, encoded(ring));
    }

    private static byte[] encoded(RingId ring) {
        return ByteBuffer.allocate(12)
                .putInt(ring.representative())
                .putLong(ring.sequence())
                .array();
    }

    /** These options as the value of one. */
    Message nested(Option option, Message options) {
        return bytes(option, options.options());
    }

    private byte[] options() {
        var bytes = ByteBuffer.allocate(
                written.stream().mapToInt(ByteBuffer::remaining).sum());
        written.forEach(option -> bytes.put(option.duplicate()));
        return bytes.array();
    }

    byte[] encode() {
        var options = options();
        return ByteBuffer.allocate(HEADER_BYTES + options.length)
                .putShort((short) kind.ordinal())
                .putInt(options.length)
                .put(options)
                .array();
    }

    // ---- received

    /**
     * The next one that is known.
     *
     * @throws IOException also for what cannot be one
     */
    static Message read(DataInputStream in) throws IOException {
        while (true) {
            int number = in.readUnsignedShort();
            int bytes = in.readInt();
            if (bytes < 0 || bytes > MAX_BYTES) {
                throw new IOException(
                        "the QNetd server sent a message of " + Integer.toUnsignedString(bytes) + " bytes");
            }
            var options = ByteBuffer.wrap(in.readNBytes(bytes));
            if (options.remaining() < bytes) {
                throw new IOException("the connection closed in the middle of a message");
            }
            if (number < Kind.values().length) {
                return decode(Kind.values()[number], options);
            }
        }
    }

    private static Message decode(Kind kind, ByteBuffer in) throws IOException {
        var message = new Message(kind);
        while (in.hasRemaining()) {
            int number = in.remaining() < 4 ? -1 : Short.toUnsignedInt(in.getShort());
            int bytes = number < 0 ? 0 : Short.toUnsignedInt(in.getShort());
            if (number < 0 || bytes > in.remaining()) {
                throw new IOException("the QNetd server sent " + kind + " with a truncated option");
            }
            var value = new byte[bytes];
            in.get(value);
            if (number < Option.values().length) {
                message.read.put(Option.values()[number], value);
            }
        }
        return message;
    }

    Kind kind() {
        return kind;
    }

    /** Of one to eight bytes; absent if it is not there. */
    OptionalLong number(Option option) {
        var value = read.getOrDefault(option, new byte[0]);
        if (value.length == 0 || value.length > 8) {
            return OptionalLong.empty();
        }
        long number = 0;
        for (byte next : value) {
            number = number << 8 | Byte.toUnsignedLong(next);
        }
        return OptionalLong.of(number);
    }

    boolean isOf(RingId ring) {
        return Arrays.equals(read.getOrDefault(Option.RING_ID, new byte[0]), encoded(ring));
    }

    /** Whether a list of numbers has this one. */
    boolean lists(Option option, int number) {
        var list = ByteBuffer.wrap(read.getOrDefault(option, new byte[0])).asShortBuffer();
        while (list.hasRemaining()) {
            if (Short.toUnsignedInt(list.get()) == number) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return kind.toString();
    }
}
