package org.quorate.quorum.votequorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.QuorumStatus.Device;
import org.quorate.quorum.QuorumStatus.Node;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.votequorum.DeviceReports.Observed;
import org.quorate.quorum.votes.UnusableRulesException;
import org.quorate.quorum.votes.VoteArithmetic;
import org.quorate.quorum.votes.VoteRules;

/** Describes how an operator's action would change a vote tally. */
record Forecast(QuorumStatus status, ActiveConfiguration configuration, VoteRules rules) {
    private static final String READ_ONLY = "The cluster file system becomes read-only, and HA services stop.";

    Impact expecting(int votes, Optional<Observed> device) {
        int present = status.totalVotes();
        int expected = Math.max(votes, nodeVotes() + rules.deviceVotes());
        int needed = VoteArithmetic.quorum(rules.twoNode(), status.nodes().size(), expected, present, 0);
        var refusal = VoteArithmetic.refusal(votes, present, status.quorate(), needed);
        if (refusal.isPresent()) {
            return Impact.refused(refusal.get());
        }
        var lines = new ArrayList<>(otherPartition(device));
        boolean dangerous = !lines.isEmpty();
        boolean waits = !status.quorate() && rules.waitForAll() && present < expected;
        boolean quorate = present >= needed && !waits;
        lines.add("With " + count(expected, "expected vote") + ", this partition needs " + needed + " and has "
                + present + ", so it "
                + (!quorate ? "stays without quorum" : status.quorate() ? "stays quorate" : "becomes quorate")
                + (waits && present >= needed ? " until all of them are present (wait_for_all)." : "."));
        if (expected > votes) {
            lines.add(
                    "The votes of the " + device.map(one -> one.state().kind()).orElse("QDevice")
                            + " are always expected" + (quorate ? "." : "; 'pvecm explain' lists the remedies."));
        }
        var absent = absent(Set.of());
        if (quorate && expected < status.highestExpected() && !absent.isEmpty()) {
            lines.add("Keep " + absent
                    + " powered off or connected to this partition; otherwise two partitions can be quorate.");
        }
        return new Impact(dangerous, lines);
    }

    Impact settingVotes(Optional<Observed> device) {
        var lines = otherPartition(device);
        return new Impact(!lines.isEmpty(), lines);
    }

    private List<String> otherPartition(Optional<Observed> device) {
        return device.filter(one -> one.state().elsewhere()).stream()
                .map(one -> {
                    var ids = one.report().otherPartition().orElse(Set.of());
                    var names = ids.stream()
                            .sorted(Integer::compareUnsigned)
                            .map(this::name)
                            .collect(Collectors.joining(", "));
                    return "The " + (one.state().kind() + " " + one.state().name()).strip()
                            + " votes for another partition"
                            + (names.isEmpty() ? "" : " (" + names + ")")
                            + ", which is running and probably quorate. Two quorate partitions can run the same guest and corrupt its disks.";
                })
                .toList();
    }

    Impact stopping() {
        int self = status.localNodeId();
        if (!status.quorate()) {
            return Impact.NONE;
        }
        if (status.nodes().size() == 1) {
            return stoppingLastMember();
        }
        var rest = new Reasoning(
                        status, configuration.members(), rules, Map.of(), List.of(), Map.of(), Optional.empty())
                .explain(Set.of(self), Optional.empty());
        if (rest.quorate() || survivesDownscale(rest.present())) {
            return Impact.NONE;
        }
        return new Impact(
                true,
                List.of(
                        "Stopping " + name(self) + " ends the quorum: "
                                + shortage(members(self), rest.present(), rest.required()),
                        READ_ONLY));
    }

    private Impact stoppingLastMember() {
        var absent = absent(Set.of());
        return absent.isEmpty()
                ? Impact.NONE
                : new Impact(
                        true,
                        List.of(
                                "Stopping " + name(status.localNodeId()) + " ends the quorum: it is the last member.",
                                "After its restart, it may have no quorum until it meets " + absent + "."));
    }

    /** With allow_downscale, the others stop expecting a node that leaves in order. */
    private boolean survivesDownscale(int present) {
        int expected = Math.max(rules.floorVotes(), status.highestExpected() - (status.totalVotes() - present));
        return rules.allowDownscale()
                && present
                        >= VoteArithmetic.quorum(rules.twoNode(), status.nodes().size() - 1, expected, present, 0);
    }

    Impact removing(String name) {
        var known = configuration.members().nodes();
        var node = known.stream().filter(one -> one.name().equals(name)).findFirst();
        if (node.isEmpty()) {
            return Impact.refused("unknown node " + name + "; known nodes: "
                    + known.stream().map(ResolvedNode::name).collect(Collectors.joining(", ")));
        }
        int id = node.get().nodeId();
        if (id == status.localNodeId()) {
            return Impact.refused("a node cannot remove itself; run the command on another node");
        }
        if (!status.quorate()) {
            return Impact.refused("this partition has no quorum");
        }
        if (QuorumDiskOptions.of(configuration.cluster())
                .filter(QuorumDiskOptions::votes)
                .isPresent()) {
            return Impact.refused("the cluster has a quorum disk; first run 'pvecm qdisk remove'");
        }
        VoteRules next;
        try {
            next = ConfiguredRules.without(configuration, Set.of(id));
        } catch (UnusableRulesException e) {
            return Impact.refused(String.valueOf(e.getMessage()));
        }
        var rest =
                status.nodes().stream().filter(member -> member.nodeId() != id).toList();
        int nodes = rest.stream().mapToInt(Node::votes).sum();
        int present = nodes + (status.device().filter(Device::cast).isPresent() ? next.deviceVotes() : 0);
        // A reload that changes the expected votes replaces the value of 'pvecm expected'.
        int expected = next.expectedVotes() == rules.expectedVotes()
                ? status.highestExpected()
                : Math.max(next.expectedVotes(), nodes + next.deviceVotes());
        int needed = VoteArithmetic.quorum(next.twoNode(), rest.size(), expected, present, 0);
        if (present >= needed) {
            return Impact.NONE;
        }
        var lines = new ArrayList<>(List.of(
                "Removing " + name + (next.tieBreaker().isPresent() ? " can end" : " ends") + " the quorum: "
                        + shortage(members(id), present, needed),
                READ_ONLY));
        var absent = absent(Set.of(id));
        if (!absent.isEmpty()) {
            lines.add("To avoid that, start " + absent + " first, or run 'pvecm expected " + present + "' afterwards.");
        }
        return new Impact(true, lines);
    }

    private static String shortage(String members, int present, int needed) {
        return members + " would have " + count(present, "vote") + " of the " + needed + " needed.";
    }

    private int nodeVotes() {
        return status.nodes().stream().mapToInt(Node::votes).sum();
    }

    private String members(int except) {
        return status.nodes().stream()
                .filter(node -> node.nodeId() != except)
                .map(Node::name)
                .collect(Collectors.joining(", "));
    }

    private String absent(Set<Integer> except) {
        return configuration.members().nodes().stream()
                .filter(node -> !except.contains(node.nodeId()))
                .filter(node -> status.nodes().stream().noneMatch(member -> member.nodeId() == node.nodeId()))
                .map(ResolvedNode::name)
                .collect(Collectors.joining(", "));
    }

    private String name(int id) {
        return configuration.members().nodes().stream()
                .filter(node -> node.nodeId() == id)
                .map(ResolvedNode::name)
                .findFirst()
                .orElse("node " + Integer.toUnsignedString(id));
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
