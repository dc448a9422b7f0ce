package org.quorate.clusterfs.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Conflict.Reason;
import org.quorate.clusterfs.merge.Merge.Edit;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.GuestConfig;
import org.quorate.clusterfs.tree.Tree;

/**
 * Plans the next batch of a merge as ordinary changes. Each change is tried on a copy of the tree first, so that the
 * rules of the cluster file system, such as unique guest ids, decide what is a conflict.
 */
public final class Replay {
    /** Small batches keep the time short in which another writer can change a path unnoticed by the plan. */
    private static final int MAX_STEPS = 64;

    private static final int MAX_BYTES = 2 << 20;

    /**
     * The changes for one edit, to be sent together.
     *
     * @param temporary a file that the changes create and then rename; to be deleted if they fail
     * @param replaces for each change that replaces or deletes {@code path}, what the plan saw there
     */
    public record Step(
            String path, List<Change> changes, @Nullable String temporary, Map<Change, Fingerprint> replaces) {}

    /**
     * One batch.
     *
     * @param merge without the edits that are in effect or have become conflicts; those of the steps remain
     * @param steps empty if no edit remains
     */
    public record Batch(Merge merge, List<Step> steps) {}

    private final String name;
    private final List<Step> steps = new ArrayList<>();
    private final List<Conflict> conflicts;

    /** Paths that the merge deletes, by the id of their guest. */
    private final Map<Integer, Edit> guestsLeaving = new HashMap<>();

    private final Set<Integer> guestsArriving = new HashSet<>();
    private Tree tree;
    private long bytes;

    private Replay(Merge merge, Tree tree, String name) {
        this.tree = tree;
        this.name = name;
        this.conflicts = new ArrayList<>(merge.conflicts());
        merge.edits().forEach(this::noteGuest);
        merge.conflicts()
                .forEach(conflict -> noteGuest(new Edit(conflict.path(), Fingerprint.ABSENT, conflict.kept())));
    }

    /**
     * Plans against the current tree.
     *
     * @param name part of the names of temporary files; unique in the cluster
     */
    public static Batch next(Merge merge, Tree tree, String name) {
        return new Replay(merge, tree, name).plan(merge);
    }

    private void noteGuest(Edit edit) {
        var guest = GuestConfig.of(edit.path());
        if (guest != null && edit.wanted().isFile()) {
            guestsArriving.add(guest.id());
        } else if (guest != null && !edit.wanted().exists()) {
            guestsLeaving.put(guest.id(), edit);
        }
    }

    private Batch plan(Merge merge) {
        var current = tree;
        var remaining = new ArrayList<Edit>();
        var blocked = new ArrayList<Conflict>();
        for (var edit : merge.edits()) {
            if (steps.size() >= MAX_STEPS || bytes >= MAX_BYTES) {
                remaining.add(edit);
                continue;
            }
            var found = Fingerprint.of(current.find(edit.path()));
            if (found.equals(edit.wanted().fingerprint())) {
                continue;
            }
            var possible = found.equals(edit.expected())
                    ? edit
                    : reconcile(
                            edit,
                            Content.of(current.find(edit.path())),
                            merge.bases().get(edit.path()));
            if (possible == null) {
                continue;
            }
            remaining.add(edit);
            var reason = add(possible);
            if (reason != null) {
                blocked.add(new Conflict(edit.path(), reason, edit.wanted()));
            }
        }
        if (steps.isEmpty()) { // no further change can remove an obstacle
            conflicts.addAll(blocked);
            remaining.clear();
        }
        return new Batch(
                new Merge(merge.id(), remaining, conflicts, merge.bases(), merge.branches()), List.copyOf(steps));
    }

    /** Handles a path that the winning side has changed too. Returns the edit that remains, or null. */
    private @Nullable Edit reconcile(Edit edit, Content theirs, @Nullable Content base) {
        var path = edit.path();
        if (!AccountMerge.PATHS.contains(path)
                || !theirs.isFile()
                || !edit.wanted().isFile()) {
            conflicts.add(new Conflict(path, changedSince(edit, theirs.fingerprint()), edit.wanted()));
            return null;
        }
        var result = AccountMerge.of(
                path, base == null ? null : base.data(), edit.wanted().data(), theirs.data());
        var merged = Content.file(result.content());
        boolean changes = !merged.fingerprint().equals(theirs.fingerprint());
        if (result.conflict()
                && conflicts.stream().noneMatch(conflict -> conflict.path().equals(path))) {
            conflicts.add(new Conflict(path, Reason.BOTH_CHANGED, edit.wanted()));
            if (changes) {
                conflicts.add(new Conflict(path, Reason.OVERWRITTEN, theirs));
            }
        }
        return changes ? new Edit(path, theirs.fingerprint(), merged) : null;
    }

    private static Reason changedSince(Edit edit, Fingerprint found) {
        if (!edit.wanted().exists()) {
            return Reason.DELETED;
        }
        return found.equals(Fingerprint.ABSENT) ? Reason.DELETED_BY_OTHERS : Reason.BOTH_CHANGED;
    }

    /** Adds the step for an edit, or returns why that is not possible now. */
    private @Nullable Reason add(Edit edit) {
        var path = edit.path();
        var wanted = edit.wanted();
        var guest = GuestConfig.of(path);
        if (guest != null && !wanted.exists() && guestsArriving.contains(guest.id())) {
            return Reason.GUEST_ID; // the guest moves in one rename, or stays
        }
        var changes = new ArrayList<Change>();
        var replaces = new HashMap<Change, Fingerprint>();
        var before = edit.expected();
        boolean replacesFile = wanted.isFile() && !before.equals(Fingerprint.DIRECTORY);
        if (!before.equals(Fingerprint.ABSENT) && !replacesFile) {
            replace(changes, replaces, new Change.Delete(path), before);
            before = Fingerprint.ABSENT;
        }
        var source = guest != null && wanted.isFile() ? guestsLeaving.get(guest.id()) : null;
        if (source != null && isStillThere(source)) {
            replace(changes, replaces, new Change.Rename(source.path(), path), before);
            before = source.expected();
        }
        String temporary = null;
        if (wanted.isDirectory()) {
            changes.add(new Change.Mkdir(path));
        } else if (wanted.isFile() && !before.equals(wanted.fingerprint())) {
            temporary = path.substring(0, path.lastIndexOf('/') + 1) + ".put-merge-" + name + "-" + steps.size();
            changes.add(new Change.Create(temporary));
            if (wanted.data().length > 0) {
                changes.add(new Change.Write(temporary, 0, wanted.data()));
            }
            replace(changes, replaces, new Change.Rename(temporary, path), before);
        }
        return add(new Step(path, List.copyOf(changes), temporary, Map.copyOf(replaces)), wanted.data().length);
    }

    private boolean isStillThere(Edit source) {
        var entry = tree.find(source.path());
        return entry != null && !entry.isDirectory() && Fingerprint.of(entry).equals(source.expected());
    }

    private static void replace(
            List<Change> changes, Map<Change, Fingerprint> replaces, Change change, Fingerprint old) {
        changes.add(change);
        replaces.put(change, old);
    }

    private @Nullable Reason add(Step step, int size) {
        var after = tree;
        for (var change : step.changes()) {
            var applied = after.apply(change, 0, 0);
            var error = applied.error();
            if (error != null) {
                return error == Errno.ENOTEMPTY
                        ? Reason.NOT_EMPTY
                        : error == Errno.EEXIST ? Reason.GUEST_ID : Reason.NO_PARENT;
            }
            after = applied.after();
        }
        tree = after;
        bytes += size;
        steps.add(step);
        return null;
    }
}
