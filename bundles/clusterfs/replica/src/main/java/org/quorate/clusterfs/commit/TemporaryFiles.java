package org.quorate.clusterfs.commit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/**
 * Keeps a temporary file from being renamed if content that this node has acknowledged is missing from it. Such content is not stored yet,
 * so a crash of the node or the adoption of another copy can lose it while the writer continues. Thread safe.
 *
 * <p>The host keeps {@link #journal} where it survives the process, before it acknowledges the content. It need not survive a power failure,
 * because the writer does not either.
 */
public final class TemporaryFiles {
    /** In place of a version: no store will have the content. */
    private static final long LOST = Long.MAX_VALUE - 1;

    /** In place of a version: content was lost, and the file was written afterwards. */
    private static final long CONTINUED = Long.MAX_VALUE;

    /** The version of this node's last write to each file, by the hash of its path. */
    private final Map<Integer, Long> written = new HashMap<>();

    /**
     * Starts with the journal of the previous process.
     *
     * @param stored the copy that this process has loaded
     */
    public TemporaryFiles(Map<Integer, Long> journal, Tree stored) {
        // Safe: a store has all changes up to its version.
        journal.forEach((key, version) -> {
            if (version > stored.version()) {
                written.put(key, Math.max(version, LOST));
            }
        });
    }

    /** Follows a change. Returns whether the host must write the journal, and do so before it acknowledges temporary content. */
    public synchronized boolean made(ReplicaEffect.Made made) {
        boolean applied = made.applied().error() == null;
        return switch (made.change()) {
            case Change.Delete(var path) when applied || made.own() -> beginsAnew(path, CONTINUED);
            case Change.Create(var path) when applied -> beginsAnew(path, CONTINUED);
            // A merge restores a file in this way, and would overwrite a piece that was written meanwhile.
            case Change.Rename(var _, var to) when applied -> beginsAnew(to, LOST);
            default -> applied && Guarantee.isTemporaryContent(made.change()) && contentChanged(made);
        };
    }

    /** Forgets that a file is incomplete, unless its state is worse than the given one. Returns whether it did. */
    private boolean beginsAnew(String path, long worstState) {
        return isIncomplete(path) && (written.remove(key(path), LOST) || written.remove(key(path), worstState));
    }

    private boolean contentChanged(ReplicaEffect.Made made) {
        var file = made.applied().put().getFirst();
        boolean emptied = file.size() == 0 && beginsAnew(file.path(), CONTINUED);
        // The request of a replacement ends with this process.
        if (!made.own() || Paths.isReplacement(file.path())) {
            return emptied;
        }
        written.put(key(file.path()), isIncomplete(file.path()) ? CONTINUED : file.version());
        return true;
    }

    /** Notes that a writer continues an incomplete file that had to be created again. The host must write the journal. */
    public synchronized void continued(String path) {
        written.put(key(path), CONTINUED);
    }

    /** Follows the adoption of another copy. Returns whether the host must write the journal. */
    public synchronized boolean replaced(ReplicaEffect.Replaced replaced, int localNodeId) {
        var paths = Stream.of(replaced.put(), replaced.removed())
                .flatMap(List::stream)
                .flatMap(entry -> Stream.of(entry, replaced.before().entry(entry.inode())))
                .filter(entry -> entry != null && !entry.isDirectory() && Paths.isTemporary(entry.path()))
                .map(Entry::path)
                .distinct()
                .toList();
        boolean changed = false;
        for (var path : paths) {
            if (isTakenOver(path, replaced, localNodeId)) {
                changed |= beginsAnew(path, CONTINUED);
            } else if (isLost(path, replaced, localNodeId)) {
                written.merge(key(path), LOST, Math::max);
                changed = true;
            }
        }
        written.values().removeIf(version -> version < LOST); // versions of the old copy
        return changed;
    }

    /** Returns whether another node has written the file later than this one. Its content is then no concern of this node. */
    private static boolean isTakenOver(String path, ReplicaEffect.Replaced replaced, int localNodeId) {
        var old = replaced.before().find(path);
        var adopted = replaced.after().find(path);
        return adopted != null
                && adopted.writer() != localNodeId
                && adopted.version() > (old == null ? replaced.before().version() : old.version());
    }

    private boolean isLost(String path, ReplicaEffect.Replaced replaced, int localNodeId) {
        var old = replaced.before().find(path);
        var adopted = replaced.after().find(path);
        if (old != null) {
            return old.writer() == localNodeId
                    && (adopted == null ? old.size() > 0 : !Arrays.equals(adopted.content(), old.content()));
        }
        // The file returns if only the old copy had its rename. The writer got no answer, and may repeat that.
        if (adopted == null
                || (!written.containsKey(key(path))
                        && adopted.version() > replaced.before().version())) {
            return false;
        }
        var renamed = replaced.before().entry(adopted.inode());
        return renamed == null || !Arrays.equals(renamed.content(), adopted.content());
    }

    /** Returns whether content is missing from a file. That ends when the file is deleted, created, emptied or replaced. */
    public synchronized boolean isIncomplete(String path) {
        return Paths.isTemporary(path) && written.getOrDefault(key(path), 0L) >= LOST;
    }

    /** Returns the change to send: the given one, or the deletion of the incomplete file that it would rename. */
    public Change checked(Change change) {
        return change instanceof Change.Rename(var from, var _) && isIncomplete(from)
                ? new Change.Delete(from)
                : change;
    }

    /** Forgets the writes up to a durable version, and returns what the next process must know. */
    public synchronized Map<Integer, Long> journal(long durableVersion) {
        written.values().removeIf(version -> version <= durableVersion);
        return Map.copyOf(written);
    }

    /** Hashes keep the journal small: one page holds 341 records. */
    private static int key(String path) {
        return path.hashCode();
    }
}
