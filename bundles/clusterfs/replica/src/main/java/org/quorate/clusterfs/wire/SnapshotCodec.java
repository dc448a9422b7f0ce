package org.quorate.clusterfs.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;

/**
 * The frames of a snapshot transfer, after their epoch. The kind continues the list in {@link FrameCodec}.
 * <pre>
 *  7: {@link Frame.Offer}: bytes u64
 *  8: {@link Frame.Prefetched}: version u64
 *  9: {@link Frame.Defer}
 * 10: {@link Frame.Fetch}: donor u64, first inode u64, version u64
 * 11: {@link Frame.Fetched}: version u64, next inode u64
 * 12: {@link Frame.Rejoin}
 * </pre>
 */
final class SnapshotCodec {
    private static final int OFFER = 7;
    private static final int PREFETCHED = 8;
    private static final int DEFER = 9;
    private static final int FETCH = 10;
    private static final int FETCHED = 11;
    private static final int REJOIN = 12;

    private SnapshotCodec() {}

    record Encoded(int kind, ByteBuffer body) {}

    static boolean isKind(int kind) {
        return kind >= OFFER && kind <= REJOIN;
    }

    static Encoded encode(Frame.Transfer frame) {
        return switch (frame) {
            case Frame.Offer offer -> encoded(OFFER, offer.bytes());
            case Frame.Prefetched prefetched -> encoded(PREFETCHED, prefetched.version());
            case Frame.Defer _ -> encoded(DEFER);
            case Frame.Fetch fetch ->
                encoded(FETCH, Integer.toUnsignedLong(fetch.donor()), fetch.firstInode(), fetch.newerThan());
            case Frame.Fetched fetched -> encoded(FETCHED, fetched.version(), fetched.nextInode());
            case Frame.Rejoin _ -> encoded(REJOIN);
        };
    }

    private static Encoded encoded(int kind, long... numbers) {
        var body = ByteBuffer.allocate(numbers.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        body.asLongBuffer().put(numbers);
        return new Encoded(kind, body);
    }

    static Frame.Transfer decode(int kind, int time, Epoch epoch, ByteBuffer in) throws MalformedException {
        return switch (kind) {
            case OFFER -> new Frame.Offer(time, epoch, number(in));
            case PREFETCHED -> new Frame.Prefetched(time, epoch, number(in));
            case DEFER -> new Frame.Defer(time, epoch);
            case FETCH -> new Frame.Fetch(time, epoch, (int) number(in), number(in), number(in));
            case FETCHED -> new Frame.Fetched(time, epoch, number(in), number(in));
            case REJOIN -> new Frame.Rejoin(time, epoch);
            default -> throw new MalformedException("snapshot message of unknown kind " + kind);
        };
    }

    private static long number(ByteBuffer in) throws MalformedException {
        if (in.remaining() < Long.BYTES) {
            throw new MalformedException("snapshot message is truncated");
        }
        long number = in.getLong();
        if (number < 0 || number > Tree.MAX_VERSION) {
            throw new MalformedException("snapshot message with the number " + Long.toUnsignedString(number));
        }
        return number;
    }
}
