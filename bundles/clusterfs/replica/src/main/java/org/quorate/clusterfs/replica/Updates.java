package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.List;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/** Packs entries that others lack into frames, for the leader of a round and for the donor of a snapshot. */
final class Updates {
    /** Large enough that a message costs little for each entry, small enough that it is read while the next one is made. */
    private static final int BUNDLE_BYTES = 64 << 10;

    /** Of an entry, beside its name and its content, at most. */
    private static final int FIXED_BYTES = 64;

    /** Of a character of a name, at most. */
    private static final int CHARACTER_BYTES = 3;

    private Updates() {}

    /** All frames of the leader, in order, after a round that is complete. */
    static List<Frame> after(StateRound round, Verdict verdict, Tree tree, int timeSeconds, Epoch epoch) {
        var frames = new ArrayList<Frame>();
        if (!round.isFull()) {
            frames.add(new Frame.Inodes(timeSeconds, epoch, tree.index().inodes()));
        }
        var snapshots = round.snapshots(verdict);
        long oldest = snapshots.values().stream().reduce(Long.MAX_VALUE, Math::min);
        var lacking = verdict.lacking(tree, round.treesOnlyOf(snapshots.keySet()), oldest);
        frames.addAll(of(lacking, round.allReadBundles(verdict.synced()), timeSeconds, epoch));
        return frames;
    }

    /** Returns the donor's reply, in order. The donor keeps no state between requests. */
    static List<Frame> reply(Frame.Fetch request, Tree tree, long batchBytes, int timeSeconds) {
        var batch = new ArrayList<Entry>();
        long bytes = 0;
        long nextInode = 0;
        for (var entry : tree.inodesFrom(request.firstInode())) {
            if (bytes >= batchBytes) {
                nextInode = entry.inode();
                break;
            }
            if (entry.version() > request.newerThan()) {
                batch.add(entry);
                bytes += SnapshotPolicy.size(entry);
            }
        }
        var frames = pack(batch, true, timeSeconds, request.epoch());
        frames.add(new Frame.Fetched(timeSeconds, request.epoch(), tree.version(), nextInode));
        return frames;
    }

    /**
     * The frames for these entries, in order.
     *
     * @param bundled whether all who lack something read bundles
     */
    static List<Frame> of(List<Entry> lacking, boolean bundled, int timeSeconds, Epoch epoch) {
        var frames = pack(lacking, bundled, timeSeconds, epoch);
        frames.add(new Frame.UpdateComplete(timeSeconds, epoch));
        return frames;
    }

    private static List<Frame> pack(List<Entry> lacking, boolean bundled, int timeSeconds, Epoch epoch) {
        var frames = new ArrayList<Frame>();
        var bundle = new ArrayList<Entry>();
        int bytes = 0;
        for (var entry : lacking) {
            int size = FIXED_BYTES + CHARACTER_BYTES * entry.name().length() + entry.size();
            if (!bundled || size >= BUNDLE_BYTES) {
                frames.add(new Frame.Update(timeSeconds, epoch, entry));
                continue;
            }
            bundle.add(entry);
            bytes += size;
            if (bytes >= BUNDLE_BYTES) {
                frames.add(new Frame.Bundle(timeSeconds, epoch, List.copyOf(bundle)));
                bundle.clear();
                bytes = 0;
            }
        }
        if (!bundle.isEmpty()) {
            frames.add(new Frame.Bundle(timeSeconds, epoch, List.copyOf(bundle)));
        }
        return frames;
    }
}
