package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Conflict;
import org.quorate.clusterfs.merge.ConflictRecord;
import org.quorate.clusterfs.merge.Content;
import org.quorate.clusterfs.merge.Merge;
import org.quorate.clusterfs.merge.Replay;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;

/**
 * Carries out the pending merges of a replica, one batch at a time. A merge stays in the lineage until its last change
 * is acknowledged, so it continues after a restart or another partition.
 *
 * <p>The protocol has no conditional write. If another writer changes a path between the plan and the delivery of the
 * replayed change, this class sees what was replaced and keeps it as a conflict.
 */
final class Merger {
    private final Divergence divergence;

    /** The steps that were sent, by each of their changes. Kept across batches: a change that timed out can come late. */
    private final Map<Change, Replay.Step> sent = new HashMap<>();

    /** Paths whose step of the current batch has been applied here. */
    private final Set<String> applied = new HashSet<>();

    /** The oldest pending merge with the progress since it was stored; null if it has not been started. */
    private @Nullable Merge current;

    /** The edits that write the record of the conflicts, once all others are done. */
    private @Nullable Merge record;

    /** The last step of the current batch. */
    private Replay.@Nullable Step lastStep;

    private long batches;
    private boolean waiting;

    Merger(Divergence divergence) {
        this.divergence = divergence;
    }

    boolean isPending() {
        return !divergence.lineage().merges().isEmpty();
    }

    /** Forgets the progress: changes that were applied here may be missing from the tree that follows. */
    void restart() {
        current = null;
        record = null;
        waiting = false;
        batches++;
        applied.clear();
    }

    /** Sends the next batch, unless one is outstanding. The replica must be synchronized and writable. */
    void proceed(Tree tree, Member self, Effects effects) {
        while (!waiting && isPending()) {
            var name = "%x-%x-%x-%x"
                    .formatted(self.nodeId(), self.pid(), effects.now().seconds(), ++batches);
            var lineage = divergence.lineage();
            var merge = current != null
                    ? current
                    : lineage.merges().getFirst().resumedIn(lineage.provenance().branches(), self.nodeId());
            var batch = Replay.next(merge, tree, name);
            merge = batch.merge();
            current = merge;
            if (batch.steps().isEmpty() && !merge.conflicts().isEmpty()) {
                var edits = record != null
                        ? record
                        : new Merge(merge.id(), ConflictRecord.edits(merge, self.nodeId(), tree), List.of(), Map.of());
                batch = Replay.next(edits, tree, name);
                record = batch.merge();
            } else {
                batch.steps().forEach(step -> step.changes().forEach(change -> sent.put(change, step)));
                lastStep = batch.steps().isEmpty() ? null : batch.steps().getLast();
            }
            if (batch.steps().isEmpty()) {
                finish(merge, effects);
            } else {
                waiting = true;
                effects.add(new ReplicaEffect.Resubmit(batches, batch.steps()));
            }
        }
    }

    private void finish(Merge merge, Effects effects) {
        var stored = divergence.lineage().merges().getFirst();
        int paths = stored.edits().size() + stored.conflicts().size();
        divergence.completeMerge(effects);
        effects.add(
                new ReplicaEffect.Merged(merge.id(), paths, merge.conflicts().size()));
        sent.clear();
        restart();
    }

    /** Observes a change of this node. */
    void made(Change change, Applied result, Effects effects) {
        var step = sent.isEmpty() ? null : sent.remove(change);
        if (step == null || result.error() != null) {
            return;
        }
        if (change.equals(step.changes().getLast())) {
            applied.add(step.path());
            if (step.equals(lastStep)) {
                divergence.replayedUpTo(step.path(), effects);
            }
        }
        var expected = step.replaces().get(change);
        if (expected == null) {
            return;
        }
        var replaced = Content.of(result.before().find(step.path()));
        var written = Content.of(result.after().find(step.path()));
        if (!replaced.fingerprint().equals(expected) && !replaced.fingerprint().equals(written.fingerprint())) {
            overwritten(new Conflict(step.path(), Conflict.Reason.OVERWRITTEN, replaced), effects);
        }
    }

    private void overwritten(Conflict conflict, Effects effects) {
        var merges = new ArrayList<>(divergence.lineage().merges());
        merges.set(0, merges.getFirst().with(conflict));
        divergence.pending(merges, effects);
        current = current == null ? null : current.with(conflict);
        record = null;
    }

    /** Takes the end of a batch. A step that was applied is not repeated even if it has timed out, because others may have undone it. */
    void completed(long batch) {
        if (!waiting || batch != batches) {
            return;
        }
        waiting = false;
        var merge = current;
        if (merge != null) {
            current = merge.with(merge.edits().stream()
                    .filter(edit -> !applied.contains(edit.path()))
                    .toList());
        }
        applied.clear();
    }
}
