package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.history.TreeVersion;
import org.quorate.tree.Author;

/**
 * Reports each step of the tree to the history's recorders. All methods except {@link #remove} are called with the replica's guard held,
 * so that a recorder misses no step after the tree that it found.
 */
final class Recorders {
    private static final System.Logger LOG = System.getLogger(Recorders.class.getName());

    private final List<TreeRecorder> list = new CopyOnWriteArrayList<>();

    /** Recorders that wait until a damaged store has been replaced. */
    private final List<TreeRecorder> waiting = new CopyOnWriteArrayList<>();

    private final BlockingDetector blockingDetector;

    /** Whether the tree has changes that only this node applied, before a recorder was attached. */
    private boolean untold;

    /** A copy with changes of its own that was replaced before the history was ready to take a snapshot of it. */
    private ReplicaEffect.@Nullable Replaced unrecorded;

    Recorders(BlockingDetector blockingDetector) {
        this.blockingDetector = blockingDetector;
    }

    private static TreeVersion version(Tree tree) {
        return new TreeVersion(tree.version(), tree.root().writer(), tree.root().mtimeSeconds());
    }

    private static Stream<PlacedEntry> entries(Tree tree) {
        return StreamSupport.stream(tree.inodes().spliterator(), false)
                .filter(Recorders::isTold)
                .map(Recorders::placed);
    }

    void add(TreeRecorder recorder, Tree tree) {
        var replaced = unrecorded;
        unrecorded = null;
        if (replaced != null) {
            tell(recorder, new TreeStep.Found(version(replaced.before()), () -> entries(replaced.before()), false));
            tell(recorder, step(replaced));
        }
        tell(recorder, new TreeStep.Found(version(tree), () -> entries(tree), untold));
        list.add(recorder);
    }

    /** Sends the whole tree again to a recorder that has lost its data. */
    void resend(TreeRecorder recorder, Tree tree) {
        if (list.contains(recorder)) {
            tell(recorder, new TreeStep.Found(version(tree), () -> entries(tree), untold));
        }
    }

    /** Adds a recorder while the store is damaged. The empty tree that stands in for it is not recorded. */
    void addLater(TreeRecorder recorder) {
        waiting.add(recorder);
    }

    /** Attaches the waiting recorders. */
    void found(Tree tree) {
        for (var recorder : waiting) {
            if (waiting.remove(recorder)) {
                add(recorder, tree);
            }
        }
    }

    void remove(TreeRecorder recorder) {
        waiting.remove(recorder);
        list.remove(recorder);
    }

    void made(Applied applied, boolean alone, @Nullable Request request) {
        if (list.isEmpty()) {
            untold |= alone && applied.isChange();
        } else if (applied.isChange()) {
            var put = placed(applied.put());
            var removed = left(applied.before(), applied.after(), applied.put(), applied.removed());
            var author = request == null ? Optional.<Author>empty() : request.author();
            tell(new TreeStep.Made(version(applied.after()), put, removed, alone, author));
        }
    }

    void takenOver(ReplicaEffect.Replaced replaced) {
        untold = false;
        if (!list.isEmpty()) {
            tell(step(replaced));
        } else if (replaced.diverged() && unrecorded == null) {
            unrecorded = replaced;
        }
    }

    private static TreeStep step(ReplicaEffect.Replaced replaced) {
        var before = replaced.before();
        var after = replaced.after();
        var changed = new ArrayList<>(replaced.put());
        var inodes = new HashSet<Long>();
        changed.forEach(entry -> inodes.add(entry.inode()));
        for (var entry : after.inodes()) {
            var old = before.entry(entry.inode());
            if (old != null && !old.path().equals(entry.path()) && inodes.add(entry.inode())) {
                changed.add(entry); // the same in a directory with another name
            }
        }
        var removed = left(before, after, changed, replaced.removed());
        return new TreeStep.TakenOver(version(after), placed(changed), removed, replaced.diverged());
    }

    void shared(Tree tree) {
        untold = false;
        tell(new TreeStep.Shared(version(tree)));
    }

    /** Returns the deleted and moved entries whose path is now unused. */
    private static List<PlacedEntry> left(Tree before, Tree after, List<Entry> put, List<Entry> removed) {
        var left = new ArrayList<>(removed);
        for (var entry : put) {
            var old = before.entry(entry.inode());
            if (old != null && !old.path().equals(entry.path())) {
                left.add(old);
            }
        }
        left.removeIf(old -> after.find(old.path()) != null);
        return placed(left);
    }

    private static List<PlacedEntry> placed(List<Entry> entries) {
        var placed = new ArrayList<Entry>(entries.size());
        for (var entry : entries) { // no stream: twice for each change, while the ring waits
            if (isTold(entry)) {
                placed.add(entry);
            }
        }
        return new MappedList<>(placed, Recorders::placed);
    }

    private static boolean isTold(Entry entry) {
        return !TemporaryNames.isTemporary(entry.name());
    }

    private static PlacedEntry placed(Entry entry) {
        return new PlacedEntry(entry.path(), Rows.of(entry));
    }

    private void tell(TreeStep step) {
        list.forEach(recorder -> tell(recorder, step));
    }

    private void tell(TreeRecorder recorder, TreeStep step) {
        try {
            blockingDetector.call(recorder, () -> recorder.recorded(step));
        } catch (RuntimeException | LinkageError e) { // the latter of a bundle that goes
            LOG.log(
                    Level.WARNING,
                    "recorder {0} failed: {1}",
                    recorder.getClass().getName(),
                    e.toString());
        }
    }
}
