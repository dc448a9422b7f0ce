package org.quorate.quorum.votequorum;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.votes.TieBreaker;
import org.quorate.quorum.votes.UnusableRulesException;
import org.quorate.quorum.votes.VoteOptions;
import org.quorate.quorum.votes.VoteRules;

/** The rules that a configuration asks for. */
final class ConfiguredRules {
    private ConfiguredRules() {}

    static VoteRules of(ActiveConfiguration configuration) throws UnusableRulesException {
        return without(configuration, Set.of());
    }

    /** Returns the rules that will apply once these nodes are removed from the configuration. */
    static VoteRules without(ActiveConfiguration configuration, Set<Integer> removed) throws UnusableRulesException {
        return without(configuration.cluster(), configuration.members(), removed);
    }

    static VoteRules without(ClusterConfig cluster, ClusterMembers members, Set<Integer> removed)
            throws UnusableRulesException {
        var votes = new TreeMap<Integer, Integer>(Integer::compareUnsigned);
        if (!cluster.nodes().isEmpty()) {
            members.nodes().forEach(node -> votes.put(node.nodeId(), node.votes()));
        }
        votes.keySet().removeAll(removed);
        return VoteRules.of(members.localNodeId(), members.local().votes(), votes, options(cluster.quorum()));
    }

    private static VoteOptions options(QuorumOptions quorum) throws UnusableRulesException {
        Optional<TieBreaker> tieBreaker = quorum.autoTieBreakerNode().isPresent()
                ? Optional.of(TieBreaker.parse(quorum.autoTieBreakerNode().get()))
                : Optional.empty();
        return new VoteOptions(
                quorum.expectedVotes(),
                quorum.twoNode(),
                quorum.waitForAll(),
                quorum.lastManStanding(),
                quorum.lastManStandingWindowMillis(),
                tieBreaker,
                quorum.allowDownscale(),
                quorum.expectedVotesTracking(),
                quorum.device().isPresent(),
                quorum.device().map(QuorumOptions.Device::votes).orElse(OptionalInt.empty()));
    }
}
