package org.quorate.shell.result;

import java.util.List;
import org.quorate.tree.TreeProblem;
import org.quorate.tree.TreeStatus;

/**
 * {@code tree:status}: the components of {@link TreeStatus}, under the same names for scripts, and the health.
 *
 * @param writable whether a change on this node would be sent now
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

    /** Combines the state of the replica on the node with the given id with the problems of all nodes. */
    public static TreeReport of(
            TreeStatus status, List<TreeProblem> problems, String acknowledgement, int localNodeId) {
        boolean blocked =
                problems.stream().anyMatch(problem -> problem.blocksWrites() && problem.nodeId() == localNodeId);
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
