package org.quorate.quorum.qnetd;

import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.QuorumOptions;

/**
 * What a node has to know to ask for a vote.
 *
 * @param nodes ids of the configured nodes
 * @param heartbeatMillis after one and a half of which the arbiter gives up a node that says nothing
 */
record Arbiter(
        QuorumOptions.Net net,
        String cluster,
        int nodeId,
        List<Integer> nodes,
        long configVersion,
        int heartbeatMillis) {
    /** Of the time after which corosync gives a device up. */
    private static final double HEARTBEAT_SHARE = 0.8;

    private static final int MIN_HEARTBEAT_MILLIS = 1000;
    private static final int MAX_HEARTBEAT_MILLIS = 120_000;

    static Arbiter of(QuorumOptions.Net net, int timeoutMillis, ClusterConfig cluster, ClusterMembers members) {
        return new Arbiter(
                net,
                cluster.clusterName(),
                members.localNodeId(),
                members.nodes().stream()
                        .map(ClusterMembers.ResolvedNode::nodeId)
                        .toList(),
                cluster.configVersion(),
                Math.clamp((long) (HEARTBEAT_SHARE * timeoutMillis), MIN_HEARTBEAT_MILLIS, MAX_HEARTBEAT_MILLIS));
    }

    /** Whether the other one is asked over the same connection, though the nodes may be others. */
    boolean isSame(Arbiter other) {
        return net.equals(other.net)
                && cluster.equals(other.cluster)
                && nodeId == other.nodeId
                && heartbeatMillis == other.heartbeatMillis;
    }

    @Override
    public String toString() {
        return net.host() + ":" + net.port();
    }
}
