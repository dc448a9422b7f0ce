package org.quorate.config.replicated;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeEntry;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.quorum.QuorumStatus;

/**
 * The cluster as it will be without one node.
 *
 * @param configuration the present one, which still lists the node
 * @param status the present vote tally
 * @param leaver name of the node
 */
record RemainingCluster(ClusterConfig configuration, QuorumStatus status, String leaver) {
    /** Returns the votes that the remaining nodes will expect. */
    int expectedVotes() {
        return configuration
                .quorum()
                .expectedVotes()
                .orElseGet(() -> others().mapToInt(NodeEntry::votes).sum());
    }

    /** Returns why these nodes could not continue by themselves. */
    List<String> obstacles() {
        if (QuorumDiskOptions.of(configuration).isPresent()) {
            return List.of("the cluster has a quorum disk; run 'pvecm qdisk remove' first");
        }
        if (configuration.quorum().device().isPresent()) {
            return List.of(
                    "the cluster has a QDevice, whose votes depend on the number of nodes; run 'pvecm qdevice remove'"
                            + " first, and set it up again afterwards");
        }
        int present = others().filter(this::isPresent)
                .mapToInt(node -> Math.min(node.votes(), countedVotes(node)))
                .sum();
        int needed = expectedVotes() / 2 + 1;
        if (configuration.quorum().provider().isEmpty() || present >= needed) {
            return List.of();
        }
        var absent =
                others().filter(node -> !isPresent(node)).map(NodeEntry::name).toList();
        return List.of("the remaining nodes would lose quorum: they have " + present + " of the " + needed
                + " votes that they need; "
                + (absent.isEmpty()
                        ? "check quorum_votes and expected_votes in corosync.conf"
                        : "start " + String.join(", ", absent) + ", or remove the absent nodes with 'pvecm delnode'"));
    }

    private Stream<NodeEntry> others() {
        return configuration.nodes().stream().filter(node -> !node.name().equals(leaver));
    }

    private Stream<QuorumStatus.Node> member(NodeEntry node) {
        return status.nodes().stream().filter(member -> member.name().equals(node.name()));
    }

    private boolean isPresent(NodeEntry node) {
        return member(node).findAny().isPresent();
    }

    /** A member abstains while its copy of the cluster file system is not current. */
    private int countedVotes(NodeEntry node) {
        return member(node).mapToInt(QuorumStatus.Node::votes).sum();
    }
}
