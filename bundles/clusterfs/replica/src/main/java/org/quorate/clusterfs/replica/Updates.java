package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.List;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/** What the leader of a round sends: entries that others lack. */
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
        frames.addAll(of(verdict.lacking(tree), round.allReadBundles(verdict.synced()), timeSeconds, epoch));
        return frames;
    }

    /**
     * The frames for these entries, in order.
     *
     * @param bundled whether all who lack something read bundles
     */
    static List<Frame> of(List<Entry> lacking, boolean bundled, int timeSeconds, Epoch epoch) {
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
        frames.add(new Frame.UpdateComplete(timeSeconds, epoch));
        return frames;
    }
}
