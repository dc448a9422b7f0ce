package org.quorate.clusterfs.merge;

import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/** Recognizes a copy that has no data and no history in any cluster. */
public final class EmptyCopy {
    /** The version of a new database into which pmxcfs or the launcher has imported the local {@code corosync.conf}. */
    public static final long SEEDED_VERSION = 3;

    private EmptyCopy() {}

    /** Returns whether a copy has never been changed, except by that import. */
    public static boolean is(Tree tree) {
        return tree.version() <= 1
                || (tree.version() <= SEEDED_VERSION && tree.entries() == 2 && tree.find(Paths.CONFIGURATION) != null);
    }
}
