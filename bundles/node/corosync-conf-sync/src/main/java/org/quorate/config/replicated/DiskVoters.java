package org.quorate.config.replicated;

import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.config.QuorumDiskOptions;

/**
 * Keeps the nodes and their votes fixed while the cluster has a quorum disk. Otherwise the half that holds the disk's
 * vote could make itself a majority, while the other half keeps the old file and gets that vote.
 */
final class DiskVoters {
    private DiskVoters() {}

    static void checkUnchanged(ClusterConfig inUse, ClusterConfig next) throws ConfigurationException {
        if (QuorumDiskOptions.of(inUse).isPresent() && !votes(inUse).equals(votes(next))) {
            throw SharedFile.refused(
                    "the nodes and their votes cannot change while the cluster has a quorum disk",
                    "run 'pvecm qdisk remove' first");
        }
    }

    private static Map<Integer, Integer> votes(ClusterConfig cluster) {
        return cluster.nodes().stream().collect(Collectors.toMap(NodeEntry::nodeId, NodeEntry::votes));
    }
}
