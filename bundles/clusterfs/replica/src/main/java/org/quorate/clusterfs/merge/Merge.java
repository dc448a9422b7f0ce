package org.quorate.clusterfs.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What remains to be done for a branch that another copy replaced.
 *
 * @param id names the losing copy; equal on all nodes that had it
 * @param edits to be replayed: deletions from the leaves up, then the rest from the root down
 * @param conflicts found so far
 * @param bases for the edits of account files, the content from which both sides started, if it is known
 * @param branches what the winning copy includes once the merge is complete
 */
public record Merge(
        String id, List<Edit> edits, List<Conflict> conflicts, Map<String, Content> bases, BranchLog branches) {
    /** Sets a path to {@code wanted}, provided that it still is {@code expected}. */
    public record Edit(String path, Fingerprint expected, Content wanted) {}

    /** Keeps copies of the lists. */
    public Merge {
        edits = List.copyOf(edits);
        conflicts = List.copyOf(conflicts);
        bases = Map.copyOf(bases);
    }

    /** Creates a merge that adds no branch to the log. */
    public Merge(String id, List<Edit> edits, List<Conflict> conflicts, Map<String, Content> bases) {
        this(id, edits, conflicts, bases, BranchLog.EMPTY);
    }

    /** Returns the entry for the log that shows that a node has completed this merge. */
    public BranchLog.Segment receipt(int node) {
        return new BranchLog.Segment(BranchLog.id(id, node), 0, 1, true);
    }

    /** Returns the entry for the log that shows that a node has replayed the edits up to that of a path. */
    public BranchLog.Segment progress(int node, String path) {
        int count = edits.stream().map(Edit::path).toList().lastIndexOf(path) + 1;
        return new BranchLog.Segment(BranchLog.id(id, node, "progress"), 0, count, true);
    }

    /**
     * Returns this merge for a copy that may have a part of it. What was written before is its own base, so a later change by another writer
     * becomes a conflict instead of being undone. Deletions stay as they are, because one may be waiting for a later edit.
     */
    public Merge resumedIn(BranchLog log, int node) {
        long done = log.endOf(progress(node, "").id());
        var resumed = new ArrayList<>(edits);
        var newBases = new HashMap<>(bases);
        for (int i = 0; i < Math.min(done, edits.size()); i++) {
            var edit = edits.get(i);
            if (edit.wanted().exists()) {
                resumed.set(i, new Edit(edit.path(), edit.wanted().fingerprint(), edit.wanted()));
                newBases.replace(edit.path(), edit.wanted());
            }
        }
        return new Merge(id, resumed, conflicts, newBases, branches);
    }

    /** Returns this merge with other branches. */
    public Merge with(BranchLog next) {
        return new Merge(id, edits, conflicts, bases, next);
    }

    /** Returns whether there is nothing to replay or to report. */
    public boolean isEmpty() {
        return edits.isEmpty() && conflicts.isEmpty();
    }

    /** Returns this merge with other edits. */
    public Merge with(List<Edit> remaining) {
        return new Merge(id, remaining, conflicts, bases, branches);
    }

    /** Returns this merge with one more conflict. */
    public Merge with(Conflict conflict) {
        var all = new ArrayList<>(conflicts);
        all.add(conflict);
        return new Merge(id, edits, all, bases, branches);
    }
}
