package org.quorate.clusterfs.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Names;

/**
 * An {@link Ancestry} on the wire, little endian. A list or name starts with its length as u32. Further bytes are ignored.
 * <pre>
 * | origin u32 | fork u64 | ring ends: list of u64 | node name | list of (node name, version u64) | majority: list of u32 | forgotten u64 |
 * </pre>
 */
final class AncestryCodec {
    private static final int FIXED_BYTES = 4 * Integer.BYTES + 2 * Long.BYTES;

    private AncestryCodec() {}

    static ByteBuffer encode(Ancestry ancestry) {
        var provenance = ancestry.provenance();
        int names = Stream.concat(Stream.of(ancestry.node()), ancestry.fenceRecords().keySet().stream())
                .mapToInt(name -> Integer.BYTES + Names.encode(name).length)
                .sum();
        int longs = provenance.ringEnds().size() + ancestry.fenceRecords().size();
        var out = ByteBuffer.allocate(FIXED_BYTES
                        + names
                        + longs * Long.BYTES
                        + ancestry.majority().size() * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(provenance.origin().ordinal())
                .putLong(provenance.fork())
                .putInt(provenance.ringEnds().size());
        provenance.ringEnds().forEach(out::putLong);
        putName(out, ancestry.node()).putInt(ancestry.fenceRecords().size());
        new TreeMap<>(ancestry.fenceRecords())
                .forEach((node, version) -> putName(out, node).putLong(version));
        out.putInt(ancestry.majority().size());
        ancestry.majority().stream().sorted().forEach(out::putInt);
        return out.putLong(ancestry.forgotten()).flip();
    }

    private static ByteBuffer putName(ByteBuffer out, String name) {
        var bytes = Names.encode(name);
        return out.putInt(bytes.length).put(bytes);
    }

    static Ancestry decode(ByteBuffer in) throws MalformedException {
        try {
            int origin = in.getInt();
            if (origin < 0 || origin >= Provenance.Origin.values().length) {
                throw new MalformedException("ancestry with origin " + origin);
            }
            long fork = in.getLong();
            var ends = new ArrayList<Long>();
            for (int left = length(in); left > 0; left--) {
                ends.add(in.getLong());
            }
            var node = name(in);
            var fenced = new HashMap<String, Long>();
            for (int left = length(in); left > 0; left--) {
                fenced.put(name(in), in.getLong());
            }
            var majority = new HashSet<Integer>();
            for (int left = length(in); left > 0; left--) {
                majority.add(in.getInt());
            }
            return new Ancestry(
                    new Provenance(Provenance.Origin.values()[origin], fork, ends),
                    node,
                    fenced,
                    majority,
                    in.getLong());
        } catch (BufferUnderflowException _) {
            throw new MalformedException("message ends within its ancestry");
        }
    }

    private static String name(ByteBuffer in) throws MalformedException {
        var bytes = new byte[length(in)];
        in.get(bytes);
        return Names.decode(bytes);
    }

    private static int length(ByteBuffer in) throws MalformedException {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new MalformedException("ancestry with " + length + " items in " + in.remaining() + " bytes");
        }
        return length;
    }
}
