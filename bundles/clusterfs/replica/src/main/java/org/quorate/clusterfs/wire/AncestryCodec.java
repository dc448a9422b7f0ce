package org.quorate.clusterfs.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;

/**
 * An {@link Ancestry} on the wire, little endian.
 * <pre>
 * | digest, 32 bytes | base digest, 32 bytes | base version u64 | flags u32                          |
 * | count u32, node ids u32: met             | count u32, node ids u32: companions                   |
 * </pre>
 * Flags: 1 newcomer, 2 clustered, 4 foreign.
 */
final class AncestryCodec {
    private static final int FIXED_BYTES = 2 * Entry.DIGEST_BYTES + Long.BYTES + Integer.BYTES;
    private static final int NEWCOMER = 1;
    private static final int CLUSTERED = 2;
    private static final int FOREIGN = 4;

    private AncestryCodec() {}

    static ByteBuffer encode(Ancestry ancestry) {
        int numbers = 2 + ancestry.met().size() + ancestry.companions().size();
        var out = ByteBuffer.allocate(FIXED_BYTES + numbers * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(HexFormat.of().parseHex(ancestry.digest()))
                .put(HexFormat.of().parseHex(ancestry.baseDigest()))
                .putLong(ancestry.baseVersion())
                .putInt((ancestry.newcomer() ? NEWCOMER : 0)
                        | (ancestry.clustered() ? CLUSTERED : 0)
                        | (ancestry.foreign() ? FOREIGN : 0));
        put(out, ancestry.met());
        put(out, ancestry.companions());
        return out.flip();
    }

    private static void put(ByteBuffer out, Set<Integer> nodes) {
        out.putInt(nodes.size());
        nodes.stream().sorted().forEach(out::putInt);
    }

    static Ancestry decode(ByteBuffer in) throws MalformedException {
        if (in.remaining() < FIXED_BYTES) {
            throw new MalformedException("ancestry of " + in.remaining() + " bytes");
        }
        var digest = digest(in);
        var baseDigest = digest(in);
        long baseVersion = in.getLong();
        int flags = in.getInt();
        return new Ancestry(
                digest,
                baseDigest,
                baseVersion,
                (flags & NEWCOMER) != 0,
                (flags & CLUSTERED) != 0,
                (flags & FOREIGN) != 0,
                nodes(in),
                nodes(in));
    }

    private static String digest(ByteBuffer in) {
        var digest = new byte[Entry.DIGEST_BYTES];
        in.get(digest);
        return HexFormat.of().formatHex(digest);
    }

    private static Set<Integer> nodes(ByteBuffer in) throws MalformedException {
        int count = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (count < 0 || count > in.remaining() / Integer.BYTES) {
            throw new MalformedException("ancestry with " + count + " nodes in " + in.remaining() + " bytes");
        }
        var nodes = new HashSet<Integer>();
        for (int i = 0; i < count; i++) {
            nodes.add(in.getInt());
        }
        return nodes;
    }
}
