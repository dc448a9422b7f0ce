package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/**
 * Since when this node knows each lock as it is. A lock's age is never taken from its time in the tree, which is
 * another node's clock. A lock that a synchronisation leaves as it is keeps its age, unless this node may have missed a renewal.
 */
final class LockTimers {
    /** How long a lock holds that is not refreshed. */
    private static final long LIFE_NANOS = 120_000_000_000L;

    private record Since(long version, long nanos) {}

    private final Map<Long, Since> byInode = new HashMap<>();

    private boolean missedRenewals;

    LockTimers(Tree tree, long nowNanos) {
        rebuild(tree, nowNanos);
    }

    void rebuild(Tree tree, long nowNanos) {
        var entries = new ArrayList<>(entries(tree));
        for (int i = 0; i < entries.size(); i++) { // pmxcfs unlocks at any depth
            entries.addAll(tree.children(entries.get(i).inode()));
        }
        byInode.keySet().retainAll(entries.stream().map(Entry::inode).collect(Collectors.toSet()));
        entries.forEach(entry -> changed(entry, nowNanos));
    }

    /** Notes that this node has left the group, so that it discards changes which it has received. */
    void mayMissRenewals() {
        missedRenewals = true;
    }

    /**
     * Restarts all timers after a round, if this node may have missed a renewal. A renewal is acknowledged before it is stored, so the other
     * members' copy may lack it although it counts. Their own timers are safe, because they restart with the process.
     */
    void synced(long nowNanos) {
        if (missedRenewals) {
            byInode.replaceAll((_, since) -> new Since(since.version(), nowNanos));
        }
        missedRenewals = false;
    }

    private static List<Entry> entries(Tree tree) {
        var folder = tree.find("priv/lock");
        return folder == null ? List.of() : tree.children(folder.inode());
    }

    /** The locks of the tree, each with its age. */
    List<LockAge> ages(Tree tree, long nowNanos) {
        return entries(tree).stream()
                .filter(Entry::isDirectory)
                .map(lock -> new LockAge(lock, ageNanos(lock, nowNanos)))
                .toList();
    }

    void follow(Applied applied, long nowNanos) {
        applied.removed().forEach(entry -> byInode.remove(entry.inode()));
        applied.put().forEach(entry -> changed(entry, nowNanos));
    }

    private void changed(Entry entry, long nowNanos) {
        var known = byInode.get(entry.inode());
        if (Paths.isBelowLocks(entry.path()) && (known == null || known.version() != entry.version())) {
            byInode.put(entry.inode(), new Since(entry.version(), nowNanos));
        }
    }

    boolean isExpired(Entry lock, long nowNanos) {
        return byInode.containsKey(lock.inode()) && isExpired(ageNanos(lock, nowNanos));
    }

    static boolean isExpired(long ageNanos) {
        return ageNanos > LIFE_NANOS;
    }

    /** 0 for what is no lock. */
    private long ageNanos(Entry lock, long nowNanos) {
        var since = byInode.get(lock.inode());
        return since == null ? 0 : nowNanos - since.nanos();
    }
}
