package org.quorate.quorum.votequorum;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.votes.UnusableRulesException;

/** Explains a vote tally that was read from corosync, without a node. The CLI uses it from its class path. */
public final class ObservedVotes {
    private ObservedVotes() {}

    /** Returns the explanation that a node with this configuration would give; empty if its quorum section is invalid. */
    public static Optional<QuorumExplanation> explain(
            QuorumStatus status, ClusterConfig cluster, ClusterMembers members) {
        if (!status.provider().equals(CountedStatus.PROVIDER)) {
            return Optional.of(
                    Reasoning.uncounted(status.quorate(), "no votes are counted", members.nodes(), Optional.empty()));
        }
        try {
            var rules = ConfiguredRules.without(cluster, members, Set.of());
            return Optional.of(new Reasoning(status, members, rules, Map.of(), List.of(), Map.of(), Optional.empty())
                    .explain(Set.of(), Optional.empty()));
        } catch (UnusableRulesException _) {
            return Optional.empty();
        }
    }
}
