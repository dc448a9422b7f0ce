package org.quorate.status.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.quorate.status.log.LogRing;

/**
 * Frames on the wire.
 * <pre>
 * |     type u16     |    subtype u16    |          protocol u32         |
 * |             time u32                 |        reserved u32 = 0       |
 * type 0:     | count u64 | body                                          |
 * others:     | epoch: counter u32, time u32, node id u32, pid u32 | body |
 * </pre>
 * A {@link Frame.PackedState} is a state of the epoch that is all 0. No exchange has that, and originals pass over states of other
 * epochs. Its body is the epoch of the exchange, then the ring, deflated (RFC 1951).
 */
public final class FrameCodec {
    private static final int BASE_BYTES = 16;
    private static final int NORMAL_BYTES = 24;
    private static final int SYNC_BYTES = 32;
    private static final int NORMAL = 0;
    private static final int SYNC_START = 1;
    private static final int STATE = 2;
    private static final int EPOCH_BYTES = SYNC_BYTES - BASE_BYTES;
    private static final Epoch PACKED = new Epoch(0, 0, 0, 0);

    private FrameCodec() {}

    /** A frame as the parts of one message. The parts share memory with the frame. */
    public static ByteBuffer[] encode(Frame frame) {
        return switch (frame) {
            case Frame.Normal normal ->
                new ByteBuffer[] {
                    header(NORMAL_BYTES, NORMAL, normal.subtype(), normal.timeSeconds())
                            .putLong(normal.count())
                            .flip(),
                    normal.body().duplicate()
                };
            case Frame.SyncStart(int time, var epoch) -> new ByteBuffer[] {sync(SYNC_START, time, epoch)};
            case Frame.State(int time, var epoch, var ring) ->
                new ByteBuffer[] {sync(STATE, time, epoch), ring.duplicate()};
            case Frame.PackedState(int time, var epoch, var ring) ->
                new ByteBuffer[] {sync(STATE, time, PACKED), put(epoch, allocate(EPOCH_BYTES)), deflate(ring)};
            case Frame.Meaningless _, Frame.Foreign _ -> throw new IllegalArgumentException("never sent");
        };
    }

    private static ByteBuffer sync(int type, int timeSeconds, Epoch epoch) {
        return put(epoch, header(SYNC_BYTES, type, 0, timeSeconds));
    }

    /** Answers the buffer, which ends with it, ready to be read. */
    private static ByteBuffer put(Epoch epoch, ByteBuffer out) {
        return out.putInt(epoch.counter())
                .putInt(epoch.timeSeconds())
                .putInt(epoch.nodeId())
                .putInt(epoch.pid())
                .flip();
    }

    private static ByteBuffer header(int size, int type, int subtype, int timeSeconds) {
        return allocate(size)
                .putShort((short) type)
                .putShort((short) subtype)
                .putInt(Frame.PROTOCOL)
                .putInt(timeSeconds)
                .putInt(0);
    }

    private static ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer deflate(ByteBuffer ring) {
        var out = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(ring.duplicate());
            deflater.finish();
            var piece = new byte[8192];
            while (!deflater.finished()) {
                out.write(piece, 0, deflater.deflate(piece));
            }
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    /** The frame in a message, with which it shares memory. */
    public static Frame decode(ByteBuffer message) throws MalformedException {
        var in = message.slice().order(ByteOrder.LITTLE_ENDIAN);
        if (in.remaining() < BASE_BYTES) {
            throw new MalformedException("message of " + in.remaining() + " bytes");
        }
        int type = Short.toUnsignedInt(in.getShort());
        int subtype = Short.toUnsignedInt(in.getShort());
        int protocol = in.getInt();
        int time = in.getInt();
        in.getInt(); // reserved
        if (protocol != Frame.PROTOCOL) {
            return new Frame.Foreign(protocol);
        }
        if (type > STATE) {
            return new Frame.Meaningless(type);
        }
        if (in.limit() < (type == NORMAL ? NORMAL_BYTES : SYNC_BYTES)) {
            throw new MalformedException("message of type " + type + " with " + in.limit() + " bytes");
        }
        if (type == NORMAL) {
            return new Frame.Normal(subtype, time, in.getLong(), in.slice().order(ByteOrder.LITTLE_ENDIAN));
        }
        var epoch = readEpoch(in);
        if (type == SYNC_START) {
            return new Frame.SyncStart(time, epoch);
        }
        return epoch.equals(PACKED)
                ? new Frame.PackedState(time, readEpoch(in), inflate(in))
                : new Frame.State(time, epoch, in.slice());
    }

    private static Epoch readEpoch(ByteBuffer in) throws MalformedException {
        if (in.remaining() < EPOCH_BYTES) {
            throw new MalformedException("message ends before its epoch");
        }
        return new Epoch(in.getInt(), in.getInt(), in.getInt(), in.getInt());
    }

    /** No more than a ring has, whatever was sent. */
    private static ByteBuffer inflate(ByteBuffer in) throws MalformedException {
        var ring = ByteBuffer.allocate(LogRing.BYTES);
        try (var inflater = new Inflater(true)) {
            inflater.setInput(in);
            while (ring.hasRemaining() && inflater.inflate(ring) > 0) {
                // goes on
            }
        } catch (DataFormatException e) {
            throw new MalformedException("log cannot be decompressed: " + e.getMessage());
        }
        return ring.flip();
    }
}
