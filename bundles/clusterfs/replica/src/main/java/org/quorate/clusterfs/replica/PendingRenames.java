package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.function.Supplier;

/**
 * Detects a rename that could publish the incomplete temporary file of another copy.
 *
 * <p>A rename that is under way when a round begins is applied to the copy that wins. If that copy separated from this one after the file
 * was created, it can have the file without its content. The protocol has no conditional rename, but all members discard the waiting changes
 * of a node that has left. So the node leaves and joins again before the round can end.
 */
final class PendingRenames {
    private final ReplicaState state;
    private final Divergence divergence;
    private final Supplier<Collection<String>> sources;

    /** Other copies can have the files that were created up to this version. */
    private long separatedVersion;

    /** Whether a member has joined since this node was synchronized. Only then can its copy lose. */
    private boolean contested;

    /** @param sources returns the temporary files whose rename this node has sent and not yet applied */
    PendingRenames(ReplicaState state, Divergence divergence, Supplier<Collection<String>> sources) {
        this.state = state;
        this.divergence = divergence;
        this.sources = sources;
    }

    /** Notes that members have joined. */
    void contested() {
        contested = true;
    }

    /** Notes that absent nodes can have any file of the current copy. */
    void separated() {
        separatedVersion = state.tree.version();
    }

    void synced() {
        contested = false;
    }

    /** Returns whether this node must leave the group. Call it before the node describes its copy, and after the host has stopped sending. */
    boolean areUnsafe() {
        return contested && sources.get().stream().anyMatch(this::mayExistElsewhere);
    }

    /** An inode is the version at which its file was created. A process reuses its temporary name, so an older file counts too. */
    private boolean mayExistElsewhere(String path) {
        var file = state.tree.find(path);
        var branch = divergence.lineage().branch();
        return file != null
                && (file.inode() <= separatedVersion
                        || (branch != null && branch.base().has(path)));
    }
}
