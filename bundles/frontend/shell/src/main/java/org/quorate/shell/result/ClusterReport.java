package org.quorate.shell.result;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.tree.TreeProblem;

/**
 * {@code pvecm status}.
 *
 * @param cluster absent if the configuration cannot be read
 * @param at when the votes were counted, in the zone it is printed in
 * @param problems of the cluster file system, on any member
 * @param device the quorum device, if it describes itself
 */
public record ClusterReport(
        Optional<ClusterInformation> cluster,
        QuorumStatus quorum,
        ZonedDateTime at,
        List<TreeProblem> problems,
        Optional<DeviceState> device) {
    /** A report without problems or a device. */
    public ClusterReport(Optional<ClusterInformation> cluster, QuorumStatus quorum, ZonedDateTime at) {
        this(cluster, quorum, at, List.of(), Optional.empty());
    }

    /** The part that comes from the configuration. */
    public record ClusterInformation(String name, long configVersion, String transport, boolean secureAuth) {}
}
