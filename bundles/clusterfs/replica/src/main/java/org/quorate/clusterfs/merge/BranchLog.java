package org.quorate.clusterfs.merge;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * The branches that a copy includes. A node that is restored from an image, or was absent for long, still has its branch. The log of the
 * other copy then shows which part of that branch the cluster has already received, and may have undone since.
 *
 * @param segments oldest first
 */
public record BranchLog(List<Segment> segments) {
    /** Includes nothing. */
    public static final BranchLog EMPTY = new BranchLog(List.of());

    /** Older segments are dropped. A cluster of two nodes adds about two for each absence of a node. */
    public static final int MAX_SEGMENTS = 512;

    /** The end of the segment that this node is extending. */
    public static final long OPEN = Long.MAX_VALUE;

    /**
     * The changes that one process applied after one round. Copies with the same segment therefore had the same history up to its end.
     *
     * @param after the version before the first change
     * @param upTo the version of the last change
     * @param replayed whether a merge has added the changes, so that they have other versions in this copy; also set in entries that
     *     are no branch
     */
    public record Segment(long id, long after, long upTo, boolean replayed) {
        /** Returns whether this is an entry for {@linkplain #unconfirmed unconfirmed} changes. */
        public boolean isUnconfirmed() {
            return equals(unconfirmed(after, upTo));
        }
    }

    /** Keeps a copy of the most recent segments. */
    public BranchLog {
        segments = List.copyOf(segments.subList(Math.max(0, segments.size() - MAX_SEGMENTS), segments.size()));
    }

    /** Derives the id of a segment from values that no other segment has. */
    public static long id(Object... parts) {
        var text = Stream.of(parts).map(String::valueOf).collect(Collectors.joining(" "));
        return ByteBuffer.wrap(Entry.sha256().digest(text.getBytes(UTF_8))).getLong();
    }

    /**
     * Returns the entry for changes that a copy applied before its ring was confirmed. An absent node may have given their versions to other
     * changes.
     */
    public static Segment unconfirmed(long after, long upTo) {
        return new Segment(id("unconfirmed", Tree.ring(upTo)), after, upTo, true);
    }

    /** Returns a version, or the one before the {@linkplain #unconfirmed unconfirmed} changes of its ring if that is earlier. */
    public long beforeUnconfirmed(long version) {
        return segments.stream()
                .filter(segment -> segment.after < version && Tree.ring(version) <= Tree.ring(segment.upTo))
                .filter(Segment::isUnconfirmed)
                .mapToLong(Segment::after)
                .min()
                .orElse(version);
    }

    /** Adds a segment, or extends the one with its id. */
    public BranchLog with(Segment added) {
        return and(new BranchLog(List.of(added)));
    }

    /** Combines two logs of the same copy. */
    public BranchLog and(BranchLog other) {
        if (other.segments.isEmpty()) {
            return this;
        }
        var all = new LinkedHashMap<Map.Entry<Long, Boolean>, Segment>();
        Stream.concat(segments.stream(), other.segments.stream())
                .filter(segment -> segment.after < segment.upTo)
                .forEach(segment -> all.merge(
                        Map.entry(segment.id, segment.replayed),
                        segment,
                        (one, two) -> new Segment(
                                one.id, Math.min(one.after, two.after), Math.max(one.upTo, two.upTo), one.replayed)));
        return new BranchLog(List.copyOf(all.values()));
    }

    /** Ends the open segment at a version. */
    public BranchLog closedAt(long version) {
        return new BranchLog(segments.stream()
                .map(segment -> segment.upTo == OPEN
                        ? new Segment(segment.id, segment.after, version, segment.replayed)
                        : segment)
                .filter(segment -> segment.after < segment.upTo)
                .toList());
    }

    /** Returns whether this node is extending a segment. */
    public boolean isOpen() {
        return segments.stream().anyMatch(segment -> segment.upTo == OPEN);
    }

    /** Returns whether the log has a segment with this id. */
    public boolean has(long id) {
        return segments.stream().anyMatch(segment -> segment.id == id);
    }

    /** Returns the end of the segment with this id; 0 if there is none. */
    long endOf(long id) {
        return ends(_ -> true).getOrDefault(id, 0L);
    }

    /** Returns what another copy gains when this copy's changes have been replayed into it. */
    BranchLog replayedInto(BranchLog other) {
        var ends = other.ends(_ -> true);
        return new BranchLog(segments.stream()
                .filter(segment -> segment.upTo > ends.getOrDefault(segment.id, 0L))
                .map(segment -> new Segment(segment.id, segment.after, segment.upTo, true))
                .toList());
    }

    /** Returns the version up to which this copy includes the changes of another one, unchanged or replayed; 0 if none is known. */
    long includes(BranchLog other) {
        return shared(other, _ -> true);
    }

    /** Returns the version up to which this copy and another one had the same history; 0 if none is known. */
    long descendsFrom(BranchLog other) {
        return shared(other, segment -> !segment.replayed);
    }

    /** Returns the highest version that this log has in a segment which the other log knows too; 0 if there is none. */
    public long reachIn(BranchLog other) {
        var known = other.ends(_ -> true).keySet();
        return segments.stream()
                .filter(segment -> known.contains(segment.id) && !segment.isUnconfirmed())
                .mapToLong(Segment::upTo)
                .max()
                .orElse(0);
    }

    private long shared(BranchLog other, Predicate<Segment> counts) {
        var ends = ends(counts);
        return other.segments.stream()
                .filter(segment -> !segment.replayed)
                .mapToLong(segment -> Math.min(segment.upTo, ends.getOrDefault(segment.id, 0L)))
                .max()
                .orElse(0);
    }

    private Map<Long, Long> ends(Predicate<Segment> counts) {
        return segments.stream().filter(counts).collect(Collectors.toMap(Segment::id, Segment::upTo, Math::max));
    }
}
