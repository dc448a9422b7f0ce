package org.quorate.clusterfs.merge;

import java.util.List;

/**
 * The paths that are never merged. Locks and HA state describe who may act now; only the winning side's are valid.
 * Temporary files belong to an operation that has ended.
 */
public final class Unmerged {
    private static final String TEMPORARY = ".put-";
    private static final String HA = "ha/";
    private static final List<String> NODE_STATE = List.of("lrm_status");

    private Unmerged() {}

    /** Returns whether changes of this path are discarded with the losing copy. */
    public static boolean contains(String path) {
        var name = path.substring(path.lastIndexOf('/') + 1);
        return path.startsWith("priv/lock/")
                || name.startsWith(TEMPORARY)
                || path.startsWith(HA) && !isHaConfiguration(path.substring(HA.length()))
                || path.startsWith("nodes/") && NODE_STATE.stream().anyMatch(name::startsWith);
    }

    /** Operators write the {@code .cfg} files directly in {@code ha}; the HA and fencing services write all else there. */
    private static boolean isHaConfiguration(String below) {
        return below.indexOf('/') < 0 && below.contains(".cfg");
    }

    static String temporaryBeside(String path, String suffix) {
        return path.substring(0, path.lastIndexOf('/') + 1) + TEMPORARY + "merge-" + suffix;
    }
}
