package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.clusterfs.merge.ConflictRecord;
import org.quorate.status.ClusterLog;
import org.quorate.tree.MergeConflicts;
import org.quorate.tree.MergeConflicts.Unacknowledged;

/** Repeats unacknowledged merge conflicts in the cluster log, which does not survive a restart of all nodes. */
final class ConflictReminder {
    private static final long INTERVAL_NANOS = Duration.ofHours(1).toNanos();

    private final MergeConflicts conflicts;
    private final Health health;

    /** When each merge was last logged by this node. */
    private final Map<String, Long> logged = new HashMap<>();

    ConflictReminder(MergeConflicts conflicts, Health health) {
        this.conflicts = conflicts;
        this.health = health;
    }

    /** Returns one line for each merge with conflicts. It names no path: users who may not read them can see it. */
    List<String> messages() {
        return conflicts.unacknowledged().stream()
                .map(ConflictReminder::message)
                .toList();
    }

    private static String message(Unacknowledged merge) {
        int count = merge.conflicts().size();
        return "merge " + merge.id() + " has " + count + (count == 1 ? " conflict" : " conflicts")
                + "; review with 'quorate file conflicts', then run quorate file acknowledge " + merge.id();
    }

    /**
     * Logs what is due. Called by one thread at a time.
     *
     * @param responsible whether this node writes the reminders for the cluster
     */
    void poll(boolean responsible, long nowNanos) {
        var open = conflicts.unacknowledged();
        var ids = open.stream().map(Unacknowledged::id).toList();
        for (var id : List.copyOf(logged.keySet())) {
            if (!ids.contains(id)) {
                logged.remove(id);
                health.log(ClusterLog.INFO, "the conflicts of merge " + id + " have been acknowledged");
            }
        }
        for (var merge : open) {
            var last = logged.get(merge.id());
            if (responsible && !merge.conflicts().isEmpty() && (last == null || nowNanos - last >= INTERVAL_NANOS)) {
                logged.put(merge.id(), nowNanos);
                health.log(ClusterLog.ERROR, message(merge));
            }
        }
    }

    /** Logs the result of a merge of this node. */
    static void merged(Health health, String id, int paths, int conflicts) {
        var message = "merged the changes that this node made while it was separated; paths changed: " + paths;
        if (conflicts == 0) {
            health.log(ClusterLog.INFO, message + ", no conflicts");
        } else {
            health.log(
                    ClusterLog.ERROR, message + ", conflicts: " + conflicts + ", kept in " + ConflictRecord.path(id));
        }
    }
}
