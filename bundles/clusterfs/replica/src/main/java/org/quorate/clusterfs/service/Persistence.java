package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * Passes a replica's changes, lineages and checkpoints to the store thread. While the store is damaged, it keeps them back until the copy of
 * a majority replaces that store. Uses the replica's lock.
 */
final class Persistence {
    /** After a stall, the node joins the group again when a commit with fsync takes less than this. */
    private static final Duration FAST_COMMIT = Duration.ofSeconds(1);

    private final StoreWriter writer;
    private final LineageFile lineageFile;
    private final Damage damage;
    private @Nullable Lineage unsaved;
    private @Nullable Checkpoint unflushed;
    private volatile boolean stalled;

    Persistence(StoreWriter writer, LineageFile lineageFile, Damage damage) {
        this.writer = writer;
        this.lineageFile = lineageFile;
        this.damage = damage;
    }

    void store(Tree after, List<Entry> put, List<Entry> removed) {
        if (!damage.isThere()) {
            writer.write(after, put, removed);
        }
    }

    void save(Lineage lineage) {
        unsaved = damage.isThere() ? lineage : null;
        if (unsaved == null) {
            writer.between(() -> lineageFile.save(lineage));
        }
    }

    void flush(Checkpoint checkpoint, boolean urgent) {
        unflushed = damage.isThere() ? checkpoint : null;
        if (unflushed == null) {
            writer.mark(checkpoint);
            if (urgent) {
                writer.hurry();
            }
        }
    }

    /** Replaces the damaged store. */
    void replaceWith(Tree tree) {
        writer.replace(tree, damage.repaired());
        if (unsaved != null) {
            save(unsaved);
        }
        if (unflushed != null) {
            flush(unflushed, true);
        }
    }

    /** Notes that the node leaves the group because its store is too slow. */
    void stalled() {
        stalled = true;
    }

    /** Returns whether the node stays outside the group because its store is too slow. Thread safe. */
    boolean isStalled() {
        return stalled;
    }

    /** Returns whether the store is fast enough for the group. After a stall, each call measures that again. */
    boolean keepsUp(Tree current) {
        stalled = stalled && !damage.isThere() && !writer.probe(current, FAST_COMMIT);
        return !stalled;
    }
}
