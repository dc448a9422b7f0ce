package org.quorate.clusterfs.replica;

import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/** What holds for a change when it is acknowledged, from the weakest to the strongest. See {@code docs/design/consistency.md}. */
public enum Guarantee {
    /** This node has applied it. That is enough for an empty file, and for content under a temporary name. */
    APPLIED,

    /** All ring members have received it, and the node is still quorate. That is enough for the release or renewal of a lock. */
    RECEIVED,

    /** In addition, it is on the disks of this node and of a quorum, and so is every earlier change. */
    STORED;

    /** Returns whether a change is acknowledged as soon as it is applied. The sender knows that beforehand. */
    public static boolean isImmediate(Change change) {
        return change instanceof Change.Create || isTemporaryContent(change);
    }

    /** Returns whether a change sets the content of a temporary file. */
    public static boolean isTemporaryContent(Change change) {
        return switch (change) {
            case Change.Write write -> Paths.isTemporary(write.path());
            case Change.Truncate truncate -> Paths.isTemporary(truncate.path());
            default -> false;
        };
    }

    /**
     * Returns the guarantee of a change.
     *
     * @param before the copy to which the change is applied
     * @param alone whether the group has one member. Only its disk can then keep a change through a crash.
     * @param complete whether all configured nodes are members
     */
    static Guarantee of(Change change, Tree before, boolean alone, boolean complete) {
        if (isImmediate(change)) {
            return APPLIED;
        }
        return !alone && releasesOrRenews(change, before, complete) ? RECEIVED : STORED;
    }

    private static boolean releasesOrRenews(Change change, Tree before, boolean complete) {
        var path = switch (change) {
            // Safe: a lost release only makes the next holder wait.
            case Change.Delete delete -> delete.path();
            case Change.Unlock unlock -> unlock.path();
            // Safe: each node restarts the lock's timer, either for the renewal or because it lost that in a crash.
            case Change.SetTime touch when complete -> touch.path();
            default -> "";
        };
        var lock = Paths.isLock(path) ? before.find(path) : null;
        return lock != null && lock.isDirectory();
    }

    /** Returns whether a change with this guarantee may wait for the commit of a later one. An empty file under its final name may not. */
    boolean defersCommit(Change change) {
        return this != STORED && !(change instanceof Change.Create(var path) && !Paths.isTemporary(path));
    }
}
