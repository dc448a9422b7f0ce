package org.quorate.clusterfs.operations;

import java.util.List;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeStatus;

/**
 * {@code tree:status}: the components of {@link TreeStatus}, under the same names for scripts, and the health.
 *
 * @param writable whether a change on this node can be acknowledged now
 * @param problems of this node and of the other ring members
 * @param acknowledgement where a change is when this node acknowledges it; empty while the replica is not synchronized
 */
public record TreeReport(
        long version,
        int entries,
        long bytes,
        int maxEntries,
        long maxBytes,
        boolean quorate,
        String phase,
        List<Integer> members,
        String checksum,
        boolean writable,
        List<TreeProblem> problems,
        String acknowledgement) {
    private static final String SYNCED = "synced";

    /**
     * Combines the state of the replica with the problems of all nodes.
     *
     * @param blocked whether this node, or too many other members, cannot store changes
     */
    public static TreeReport of(
            TreeStatus status, List<TreeProblem> problems, String acknowledgement, boolean blocked) {
        return new TreeReport(
                status.version(),
                status.entries(),
                status.bytes(),
                status.maxEntries(),
                status.maxBytes(),
                status.quorate(),
                status.phase(),
                status.members(),
                status.checksum(),
                status.quorate() && status.phase().equals(SYNCED) && !blocked,
                problems,
                acknowledgement);
    }
}
