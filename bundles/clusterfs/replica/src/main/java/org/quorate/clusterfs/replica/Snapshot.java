package org.quorate.clusterfs.replica;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/**
 * The entries that a learner has fetched. They are a cache for the next update, and never a tree: they are not read,
 * stored or compared in an election.
 *
 * <p>A pass reads the donor's changing tree by ascending inode. Every change of an entry raises the entry's version. So
 * after a pass, the cache has each entry that has not changed since the {@link #version} at which the pass began.
 * Further passes fetch only newer entries. Any member can continue a pass.
 */
final class Snapshot {
    /** Ends the transfer also if writers change more than a batch during each pass. */
    private static final int MAX_PASSES = 4;

    /** More than any tree has, with room for entries that are deleted during the transfer. */
    private static final int MAX_ENTRIES = 2 * Tree.MAX_ENTRIES;

    private static final long FIRST_INODE = 1;

    private final SnapshotPolicy policy;
    private Map<Long, Entry> entries = new HashMap<>();
    private @Nullable Source source;
    private @Nullable Epoch request;
    private long version;
    private int passes;
    private boolean finished;

    private long nextInode = FIRST_INODE;
    private long passVersion = Long.MAX_VALUE;
    private long passBytes;

    /** A member that offers its tree, and the size of that tree. */
    record Source(Member donor, long bytes) {}

    Snapshot(SnapshotPolicy policy) {
        this.policy = policy;
    }

    /** Returns whether fetching is worthwhile: it transfers the whole tree, of which this node must lack most. */
    boolean isWanted(Source offered, Tree own) {
        return !finished && SnapshotPolicy.size(own) < offered.bytes() / 2;
    }

    void fetchFrom(Source offered) {
        source = offered;
    }

    /** Returns the next request, or null if nothing is left to fetch. Replies to earlier requests are then ignored. */
    Frame.@Nullable Fetch nextRequest(int timeSeconds, Epoch id) {
        if (finished || source == null) {
            request = null;
            return null;
        }
        request = id;
        return new Frame.Fetch(timeSeconds, id, source.donor().nodeId(), nextInode, version);
    }

    /** Returns whether a frame belongs to the reply to the latest request. */
    boolean awaits(Member sender, Epoch id) {
        return id.equals(request) && source != null && sender.equals(source.donor());
    }

    void add(List<Entry> received) {
        for (var entry : received) {
            passBytes += SnapshotPolicy.size(entry);
            entries.put(entry.inode(), entry);
        }
        if (entries.size() > MAX_ENTRIES) {
            discard();
        }
    }

    /** Handles the end of a reply. An inode above the version of the pass was created later, and ends the pass. */
    void batchEnded(Frame.Fetched end) {
        passVersion = Math.min(passVersion, end.version());
        if (end.nextInode() > nextInode && end.nextInode() <= passVersion) {
            nextInode = end.nextInode();
            return;
        }
        version = passVersion;
        finished = ++passes == MAX_PASSES || passBytes <= policy.batchBytes();
        nextInode = FIRST_INODE;
        passVersion = Long.MAX_VALUE;
        passBytes = 0;
    }

    /** Drops the entries and fetches no more, so that the next update transfers the tree itself. */
    void discard() {
        entries = new HashMap<>();
        request = null;
        version = 0;
        finished = true;
    }

    /** Returns the version at which the last complete pass began; 0 if there is none. */
    long version() {
        return version;
    }

    @Nullable
    Entry entry(long inode) {
        return entries.get(inode);
    }

    /** Describes the progress for an operator. */
    String text() {
        if (source == null || finished) {
            return "waiting to synchronize";
        }
        if (passes > 0) {
            return "fetching recent changes from " + source.donor();
        }
        long percent = Math.min(99, 100 * passBytes / source.bytes());
        return "fetching a snapshot from " + source.donor() + ": " + percent + "% of "
                + Math.ceilDiv(source.bytes(), 1 << 20) + " MiB";
    }
}
