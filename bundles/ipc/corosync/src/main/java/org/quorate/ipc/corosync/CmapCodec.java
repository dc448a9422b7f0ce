package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;

/** Converts the values of keys from and to their bytes in a message. */
final class CmapCodec {
    static final int MAX_VALUE_BYTES = 16 * 1024;
    static final int MAX_KEY_BYTES = 255;

    /** The index is the type's number in a message. */
    private static final List<String> TYPES =
            List.of("", "i8", "u8", "i16", "u16", "i32", "u32", "i64", "u64", "flt", "dbl", "str", "bin");

    private static final int LAST_INTEGER = 8;

    /** A value in a message. A string ends with a NUL. */
    record Encoded(byte type, ByteBuffer bytes) {
        static final Encoded ABSENT = new Encoded((byte) 0, ByteBuffer.allocate(0));

        int length() {
            return bytes.capacity();
        }

        ByteBuffer putInto(ByteBuffer message, int offset) {
            return message.put(offset, bytes, 0, length());
        }
    }

    private CmapCodec() {}

    /** Returns the key at offset 16 of a request; empty if it is too long. */
    static Optional<String> key(ByteBuffer request) {
        int length = Short.toUnsignedInt(request.getShort(16));
        return length > MAX_KEY_BYTES
                ? Optional.empty()
                : Optional.of(UTF_8.decode(request.slice(24, length)).toString());
    }

    static ByteBuffer putKey(ByteBuffer message, int offset, String key) {
        var bytes = key.getBytes(UTF_8);
        int length = Math.min(bytes.length, MAX_KEY_BYTES);
        return message.putShort(offset, (short) length).put(offset + 8, bytes, 0, length);
    }

    static boolean isInteger(CmapValue value) {
        return TYPES.indexOf(value.type()) <= LAST_INTEGER;
    }

    /** A number in {@code corosync.conf} that is not decimal is returned as a string. */
    static Encoded encode(@Nullable CmapValue value) {
        if (value == null) {
            return Encoded.ABSENT;
        }
        var type = isInteger(value) && !value.text().matches("[-+]?[0-9]+") ? "str" : value.type();
        var bytes = !value.exact().isEmpty() || type.equals("bin")
                ? ByteBuffer.wrap(value.exact().getBytes(ISO_8859_1))
                : switch (type) {
                    case "str" -> ByteBuffer.wrap((value.text() + "\0").getBytes(UTF_8));
                    case "flt" -> buffer(Float.BYTES).putFloat(Float.parseFloat(value.text()));
                    case "dbl" -> buffer(Double.BYTES).putDouble(Double.parseDouble(value.text()));
                    default -> integer(width(type), new BigInteger(value.text()).longValue());
                };
        return new Encoded((byte) TYPES.indexOf(type), bytes.clear());
    }

    /** Returns empty if the type is unknown, or the size does not fit it. */
    static Optional<CmapValue> decode(int number, ByteBuffer bytes) {
        var type = number > 0 && number < TYPES.size() ? TYPES.get(number) : "";
        var exact = ISO_8859_1.decode(bytes.duplicate()).toString();
        if (type.isEmpty() || (width(type) > 0 && width(type) != exact.length())) {
            return Optional.empty();
        }
        bytes.order(ByteOrder.nativeOrder());
        return Optional.of(
                switch (type) {
                    case "bin" -> CmapValue.bin(exact.getBytes(ISO_8859_1));
                    case "str" -> string(exact.split("\0", -1)[0]);
                    case "flt" -> new CmapValue(type, String.format(Locale.ROOT, "%f", bytes.getFloat(0)), exact);
                    case "dbl" -> new CmapValue(type, String.format(Locale.ROOT, "%f", bytes.getDouble(0)), exact);
                    default ->
                        wrapped(
                                type,
                                switch (width(type)) {
                                    case 1 -> bytes.get(0);
                                    case 2 -> bytes.getShort(0);
                                    case 4 -> bytes.getInt(0);
                                    default -> bytes.getLong(0);
                                });
                });
    }

    /** Adds to an integer, which wraps around. */
    static CmapValue plus(CmapValue integer, int step) {
        return wrapped(integer.type(), new BigInteger(integer.text()).longValue() + step);
    }

    private static CmapValue string(String exact) {
        var text = new String(exact.getBytes(ISO_8859_1), UTF_8);
        return text.contains("\uFFFD") ? new CmapValue("str", text, exact + "\0") : CmapValue.str(text);
    }

    private static CmapValue wrapped(String type, long number) {
        int unused = Long.SIZE - Byte.SIZE * width(type);
        return new CmapValue(
                type,
                type.startsWith("u")
                        ? Long.toUnsignedString((number << unused) >>> unused)
                        : Long.toString((number << unused) >> unused));
    }

    /** Returns 0 for a type of variable size. */
    private static int width(String type) {
        return switch (type) {
            case "str", "bin" -> 0;
            case "flt" -> Float.BYTES;
            case "dbl" -> Double.BYTES;
            default -> Integer.parseInt(type.substring(1)) / Byte.SIZE;
        };
    }

    private static ByteBuffer integer(int width, long number) {
        return switch (width) {
            case 1 -> buffer(width).put((byte) number);
            case 2 -> buffer(width).putShort((short) number);
            case 4 -> buffer(width).putInt((int) number);
            default -> buffer(width).putLong(number);
        };
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
    }
}
