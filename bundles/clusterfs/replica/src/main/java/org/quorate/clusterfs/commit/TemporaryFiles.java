package org.quorate.clusterfs.commit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private static final long LOST = Long.MAX_VALUE;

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
                written.put(key, LOST);
            }
        });
    }

    /** Follows a change. Returns whether the host must write the journal before it acknowledges the change. */
    public synchronized boolean made(ReplicaEffect.Made made) {
        if (!made.own()) {
            return false;
        }
        boolean applied = made.applied().error() == null;
        switch (made.change()) {
            case Change.Delete(var path) -> written.remove(key(path), LOST);
            case Change.Create(var path) when applied -> written.remove(key(path), LOST);
            default -> {}
        }
        if (!applied || !Guarantee.isTemporaryContent(made.change())) {
            return false;
        }
        var file = made.applied().put().getFirst();
        if (Paths.isReplacement(file.path())) {
            return false; // its request ends with this process
        }
        written.merge(key(file.path()), file.version(), Math::max);
        return true;
    }

    /** Follows the adoption of another copy. Returns whether content was lost, so that the host must write the journal. */
    public synchronized boolean replaced(ReplicaEffect.Replaced replaced, int localNodeId) {
        written.values().removeIf(version -> version != LOST); // versions of the old copy
        boolean lost = false;
        for (var entries : List.of(replaced.put(), replaced.removed())) {
            for (var entry : entries) {
                var old = replaced.before().entry(entry.inode());
                if (old != null && old.writer() == localNodeId && isLost(old, replaced.after())) {
                    written.put(key(old.path()), LOST);
                    lost = true;
                }
            }
        }
        return lost;
    }

    private static boolean isLost(Entry old, Tree adopted) {
        if (!Paths.isTemporary(old.path())) {
            return false;
        }
        var file = adopted.find(old.path());
        return file == null ? old.size() > 0 : !Arrays.equals(file.content(), old.content());
    }

    /** Returns whether content is missing from a file. That ends when this node deletes the file or creates it again. */
    public synchronized boolean isIncomplete(String path) {
        return Paths.isTemporary(path) && written.getOrDefault(key(path), 0L) == LOST;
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

    /** Hashes keep the journal within one page, which is written atomically. */
    private static int key(String path) {
        return path.hashCode();
    }
}
