package org.quorate.quorum.qnetd;

import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.HeuristicsOptions;
import org.quorate.config.QuorumOptions;

/**
 * Holds the settings that a node needs to request a vote from the QNetd server.
 *
 * @param nodes ids of the configured nodes
 * @param heartbeatMillis heartbeat interval; the server declares a silent node failed after 1.5 intervals
 * @param keepActive whether the server is asked to decide a tie for the partition that was quorate
 */
record QnetdSettings(
        QuorumOptions.Net net,
        String cluster,
        int nodeId,
        List<Integer> nodes,
        long configVersion,
        int heartbeatMillis,
        HeuristicsOptions heuristics,
        boolean keepActive) {
    /** The heartbeat interval as a fraction of corosync's device timeout. */
    private static final double HEARTBEAT_SHARE = 0.8;

    private static final int MIN_HEARTBEAT_MILLIS = 1000;
    private static final int MAX_HEARTBEAT_MILLIS = 120_000;

    static QnetdSettings of(QuorumOptions.Net net, int timeoutMillis, ClusterConfig cluster, ClusterMembers members) {
        return new QnetdSettings(
                net,
                cluster.clusterName(),
                members.localNodeId(),
                members.nodes().stream()
                        .map(ClusterMembers.ResolvedNode::nodeId)
                        .toList(),
                cluster.configVersion(),
                Math.clamp((long) (HEARTBEAT_SHARE * timeoutMillis), MIN_HEARTBEAT_MILLIS, MAX_HEARTBEAT_MILLIS),
                HeuristicsOptions.of(cluster),
                cluster.document().sections("quorum.device.net").stream()
                        .flatMap(section -> section.value("keep_active_partition_tie_breaker").stream())
                        .findFirst()
                        .filter("off"::equals)
                        .isEmpty());
    }

    /** Returns whether the other settings can use the same connection. The node list and the heuristics may differ. */
    boolean isSame(QnetdSettings other) {
        return net.equals(other.net)
                && cluster.equals(other.cluster)
                && keepActive == other.keepActive
                && nodeId == other.nodeId
                && heartbeatMillis == other.heartbeatMillis;
    }

    @Override
    public String toString() {
        return net.host() + ":" + net.port();
    }
}
