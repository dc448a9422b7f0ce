package org.quorate.clusterfs.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.clusterfs.merge.AgentRun;
import org.quorate.clusterfs.merge.Attendance;
import org.quorate.clusterfs.merge.BranchLog;
import org.quorate.clusterfs.merge.Provenance;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Names;

/**
 * An {@link Ancestry} on the wire, little endian. A list or name starts with its length as u32. Further bytes are ignored.
 * <pre>
 * | origin u32 | fork u64 | ring ends: list of u64 | node name | list of (node name, version u64) | majority: list of u32 | forgotten u64 |
 * | log | behind, fenced, unmerged, last majority: 4 lists of u32 | its time u32 | list of (node name, time u32) | witnessed: list of u32 |
 * | HA agents: version u64, last u32, since u32 |
 * log: | list of (id u64, after u64, up to u64, replayed u8) |
 * </pre>
 * Release 0.3.0 sends and reads only the first line.
 */
final class AncestryCodec {
    private static final int FIXED_BYTES = 4 * Integer.BYTES + 2 * Long.BYTES;

    private static final int AGENTS_BYTES = Long.BYTES + 2 * Integer.BYTES;
    private static final int SEGMENT_BYTES = 3 * Long.BYTES + 1;

    private AncestryCodec() {}

    static ByteBuffer encode(Ancestry ancestry) {
        var provenance = ancestry.provenance();
        int names = Stream.concat(Stream.of(ancestry.node()), ancestry.fenceRecords().keySet().stream())
                .mapToInt(name -> Integer.BYTES + Names.encode(name).length)
                .sum();
        int longs = provenance.ringEnds().size() + ancestry.fenceRecords().size();
        var evidence = ancestry.evidence();
        var addition = evidence == null ? ByteBuffer.allocate(0) : encode(provenance, evidence);
        var out = ByteBuffer.allocate(FIXED_BYTES
                        + names
                        + longs * Long.BYTES
                        + ancestry.majority().size() * Integer.BYTES
                        + addition.remaining())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(provenance.origin().ordinal())
                .putLong(provenance.fork())
                .putInt(provenance.ringEnds().size());
        provenance.ringEnds().forEach(out::putLong);
        putName(out, ancestry.node()).putInt(ancestry.fenceRecords().size());
        new TreeMap<>(ancestry.fenceRecords())
                .forEach((node, version) -> putName(out, node).putLong(version));
        return putNodes(out, ancestry.majority())
                .putLong(ancestry.forgotten())
                .put(addition)
                .flip();
    }

    private static ByteBuffer encode(Provenance provenance, Ancestry.Evidence evidence) {
        var log = encode(provenance.branches());
        var attendance = provenance.attendance();
        int numbers = Stream.of(
                        attendance.behind(),
                        attendance.fenced(),
                        attendance.unmerged(),
                        attendance.majority(),
                        evidence.witnessed())
                .mapToInt(nodes -> 1 + nodes.size())
                .sum();
        int times = evidence.fenceSeconds().keySet().stream()
                .mapToInt(name -> 2 * Integer.BYTES + Names.encode(name).length)
                .sum();
        var out = ByteBuffer.allocate(log.remaining() + (numbers + 2) * Integer.BYTES + times + AGENTS_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(log);
        Stream.of(attendance.behind(), attendance.fenced(), attendance.unmerged(), attendance.majority())
                .forEach(nodes -> putNodes(out, nodes));
        out.putInt(attendance.majoritySeconds()).putInt(evidence.fenceSeconds().size());
        new TreeMap<>(evidence.fenceSeconds())
                .forEach((node, seconds) -> putName(out, node).putInt(seconds));
        var agents = provenance.agents();
        return putNodes(out, evidence.witnessed())
                .putLong(agents.version())
                .putInt(agents.lastSeconds())
                .putInt(agents.sinceSeconds())
                .flip();
    }

    static ByteBuffer encode(BranchLog log) {
        var out = ByteBuffer.allocate(Integer.BYTES + log.segments().size() * SEGMENT_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(log.segments().size());
        log.segments()
                .forEach(segment -> out.putLong(segment.id())
                        .putLong(segment.after())
                        .putLong(segment.upTo())
                        .put((byte) (segment.replayed() ? 1 : 0)));
        return out.flip();
    }

    private static ByteBuffer putNodes(ByteBuffer out, Set<Integer> nodes) {
        out.putInt(nodes.size());
        nodes.stream().sorted().forEach(out::putInt);
        return out;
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
            var majority = nodes(in);
            long forgotten = in.getLong();
            var provenance = new Provenance(Provenance.Origin.values()[origin], fork, ends);
            if (!in.hasRemaining()) {
                return new Ancestry(provenance, node, fenced, majority, forgotten, null);
            }
            provenance = provenance
                    .with(decodeLog(in))
                    .with(new Attendance(nodes(in), nodes(in), nodes(in), nodes(in), in.getInt()));
            var seconds = new HashMap<String, Integer>();
            for (int left = length(in); left > 0; left--) {
                seconds.put(name(in), in.getInt());
            }
            var evidence = new Ancestry.Evidence(seconds, nodes(in));
            var agents = new AgentRun(in.getLong(), in.getInt(), in.getInt());
            return new Ancestry(provenance.with(agents), node, fenced, majority, forgotten, evidence);
        } catch (BufferUnderflowException _) {
            throw new MalformedException("message ends within its ancestry");
        }
    }

    static BranchLog decodeLog(ByteBuffer in) throws MalformedException {
        try {
            var segments = new ArrayList<BranchLog.Segment>();
            for (int left = length(in); left > 0; left--) {
                segments.add(new BranchLog.Segment(in.getLong(), in.getLong(), in.getLong(), in.get() != 0));
            }
            return new BranchLog(segments);
        } catch (BufferUnderflowException _) {
            throw new MalformedException("message ends within its log of branches");
        }
    }

    private static Set<Integer> nodes(ByteBuffer in) throws MalformedException {
        var nodes = new HashSet<Integer>();
        for (int left = length(in); left > 0; left--) {
            nodes.add(in.getInt());
        }
        return nodes;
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
