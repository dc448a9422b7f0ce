package org.quorate.quorum.votequorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumExplanation.Proof;
import org.quorate.quorum.QuorumExplanation.Source;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.QuorumStatus.Device;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.quorum.votequorum.CountMemory.Change;
import org.quorate.quorum.votequorum.CountMemory.Known;
import org.quorate.quorum.votes.Survival;
import org.quorate.quorum.votes.VoteCount;
import org.quorate.quorum.votes.VoteCount.Verdict;
import org.quorate.quorum.votes.VoteRules;

/**
 * Puts a count into words, as it is or as it would be if some members failed.
 *
 * @param status of a ring that was counted
 * @param configuration all nodes, and which of them is this one
 * @param proofs that nodes are there, or were
 * @param abstentions why this node casts no votes
 * @param impaired why members that vote cannot store changes, by node id
 * @param device the quorum device, if it describes itself
 */
record Reasoning(
        QuorumStatus status,
        ClusterMembers configuration,
        VoteRules rules,
        Map<Integer, Proof> proofs,
        List<String> abstentions,
        Map<Integer, String> impaired,
        Optional<DeviceState> device) {
    /** Stands for the quorum device among the members. */
    static final int DEVICE = 0;

    private static final List<String> BLOCKED = List.of(
            "writes to the cluster file system; reads still work",
            "acquiring cluster locks",
            "starting guests and services, and fencing");

    private static final String BLOCKED_ON = "writes to the cluster file system on ";

    /** Nobody counts, as there is no provider, or nothing to count. */
    static QuorumExplanation uncounted(
            boolean quorate, String reason, List<ResolvedNode> configured, Optional<Known> known) {
        var proofs = known.map(Known::proofs).orElse(Map.of());
        var change = known.flatMap(Known::change);
        return new QuorumExplanation(
                quorate,
                reason,
                0,
                0,
                0,
                configured.stream()
                        .map(node -> source(node.nodeId(), node.name(), node.votes(), false, proofs))
                        .toList(),
                0,
                List.of(),
                quorate ? List.of() : BLOCKED,
                List.of(),
                change.map(Change::time),
                change.map(last -> last.ring().toString()));
    }

    QuorumExplanation explain(Set<Integer> without, Optional<Change> change) {
        var survival = new Survival(rules, count());
        var left = new TreeSet<Integer>(Integer::compareUnsigned);
        status.nodes().stream()
                .map(QuorumStatus.Node::nodeId)
                .filter(node -> !without.contains(node))
                .forEach(left::add);
        boolean deviceFails = castByDevice().isPresent() && without.contains(DEVICE);
        boolean asItIs = left.size() == status.nodes().size() && !deviceFails;
        castByDevice().filter(_ -> !deviceFails).ifPresent(_ -> left.add(DEVICE));
        boolean quorate = asItIs ? status.quorate() : survival.isQuorate(left);
        int present = survival.votes(left);
        int needed = asItIs ? status.quorum() : survival.needed(left);
        var failed = status.nodes().stream()
                .filter(node -> left.contains(node.nodeId()) && impaired.containsKey(node.nodeId()))
                .toList();
        boolean writable = quorate && canStore(survival, left);
        var remedies = new ArrayList<>(quorate ? List.of() : remedies(left, present, needed));
        idleDevice().filter(_ -> quorate).ifPresent(idle -> remedies.addAll(idle.remedies()));
        failed.forEach(node -> remedies.add("repair " + node.name() + ": " + impaired.get(node.nodeId())));
        var names = failed.stream().map(QuorumStatus.Node::name).collect(Collectors.joining(", "));
        return new QuorumExplanation(
                quorate,
                reason(quorate, present, needed)
                        + whyNoVotes()
                        + idleDevice().map(idle -> "; " + idle.problem()).orElse("")
                        + (failed.isEmpty() ? "" : "; " + names + " cannot store changes"),
                present,
                needed,
                status.highestExpected(),
                sources(without),
                writable ? tolerated(survival, left) : 0,
                writable ? fatal(survival, left) : List.of(),
                !writable ? BLOCKED : failed.isEmpty() ? List.of() : List.of(BLOCKED_ON + names),
                remedies,
                change.map(Change::time),
                change.map(last -> last.ring().toString()));
    }

    private VoteCount count() {
        var members = new TreeMap<Integer, Integer>(Integer::compareUnsigned);
        status.nodes().forEach(node -> members.put(node.nodeId(), node.votes()));
        castByDevice().ifPresent(votes -> members.put(DEVICE, votes));
        return new VoteCount(
                status.quorate() ? Verdict.ENOUGH_VOTES : Verdict.TOO_FEW_VOTES,
                status.expectedVotes(),
                status.highestExpected(),
                status.totalVotes(),
                status.quorum(),
                Set.of(),
                members,
                0,
                Map.of());
    }

    /** A device that votes for this ring is likely to vote for what is left of it. */
    private Optional<Integer> castByDevice() {
        return status.device().filter(Device::cast).map(Device::votes);
    }

    private Optional<DeviceState> idleDevice() {
        return device.filter(state -> !state.voting());
    }

    // ---- the sentence

    private String reason(boolean quorate, int present, int needed) {
        var there = present + " of " + status.highestExpected() + " expected votes " + (present == 1 ? "is" : "are")
                + " present";
        if (quorate && present < needed) {
            return there + ", which is half, and the tie-breaker node is in this partition (auto_tie_breaker)";
        }
        if (!quorate && present >= needed) {
            return there
                    + ", which is enough, but this partition has not seen all nodes since it started (wait_for_all)";
        }
        boolean oneWillDo = rules.twoNode() && needed == 1;
        return there + ", " + needed + (needed == 1 ? " is" : " are") + " needed"
                + (oneWillDo ? ": one of two nodes is enough (two_node)" : ": more than half");
    }

    private String whyNoVotes() {
        return abstentions.stream()
                .map(reason -> "; this node casts no votes: " + reason)
                .collect(Collectors.joining());
    }

    private List<Source> sources(Set<Integer> without) {
        var sources = new ArrayList<Source>();
        var members = new HashSet<Integer>();
        for (var node : status.nodes()) {
            members.add(node.nodeId());
            sources.add(source(node.nodeId(), node.name(), node.votes(), !without.contains(node.nodeId()), proofs));
        }
        if (status.device().isPresent() || device.isPresent()) {
            sources.add(source(
                    DEVICE,
                    device.filter(state -> !state.isQDevice())
                            .map(DeviceState::title)
                            .orElse("Qdevice"),
                    status.device().map(Device::votes).orElse(rules.deviceVotes()),
                    castByDevice().isPresent() && !without.contains(DEVICE),
                    proofs));
        }
        for (var node : configuration.nodes()) {
            if (!members.contains(node.nodeId())) {
                sources.add(source(node.nodeId(), node.name(), node.votes(), false, proofs));
            }
        }
        return sources;
    }

    private static Source source(int nodeId, String name, int votes, boolean counted, Map<Integer, Proof> proofs) {
        return new Source(nodeId, name, votes, counted, Optional.ofNullable(proofs.get(nodeId)));
    }

    // ---- what if

    /** A write needs the quorum without the votes of impaired members, and a member that can store it. */
    private boolean canStore(Survival survival, Set<Integer> members) {
        var intact = new HashSet<>(members);
        if (!intact.removeAll(impaired.keySet())) {
            return true;
        }
        int votes = survival.votes(intact);
        return intact.stream().anyMatch(id -> id != DEVICE)
                && (votes == survival.votes(members) || votes >= survival.needed(members));
    }

    private boolean survives(Survival survival, Set<Integer> members) {
        return survival.isQuorate(members) && canStore(survival, members);
    }

    /** The worst that can fail are intact members with most votes, and of these the one that decides between halves. */
    private int tolerated(Survival survival, Set<Integer> left) {
        var decisive = rules.tieBreaker()
                .flatMap(breaker -> breaker.decisive(survival.count().members().navigableKeySet()).stream()
                        .boxed()
                        .findFirst())
                .orElse(0);
        var worstFirst = status.nodes().stream()
                .filter(node -> left.contains(node.nodeId()))
                .sorted(Comparator.comparing((QuorumStatus.Node node) -> !impaired.containsKey(node.nodeId()))
                        .thenComparingInt(QuorumStatus.Node::votes)
                        .thenComparing(node -> node.nodeId() == decisive)
                        .reversed())
                .toList();
        var remaining = new HashSet<>(left);
        int failures = 0;
        for (var node : worstFirst) {
            remaining.remove(node.nodeId());
            if (remaining.isEmpty() || !survives(survival, remaining)) {
                break;
            }
            failures++;
        }
        // An impaired member can still be essential for the quorum itself, as the tie breaker.
        return impaired.isEmpty()
                ? failures
                : Math.min(
                        failures,
                        new Reasoning(status, configuration, rules, proofs, abstentions, Map.of(), device)
                                .tolerated(survival, left));
    }

    private List<String> fatal(Survival survival, Set<Integer> left) {
        var fatal = new ArrayList<String>();
        for (var node : status.nodes()) {
            if (left.contains(node.nodeId())) {
                var remaining = new HashSet<>(left);
                remaining.remove(node.nodeId());
                if (!survives(survival, remaining)) {
                    fatal.add(node.name());
                }
            }
        }
        return fatal;
    }

    private List<String> remedies(Set<Integer> left, int present, int needed) {
        var absent = configuration.nodes().stream()
                .filter(node -> !left.contains(node.nodeId()) && node.votes() > 0)
                .toList();
        var loopback = new LoopbackNodes(configuration);
        var cutOff = absent.stream()
                .filter(node -> status.nodes().stream().noneMatch(member -> member.nodeId() == node.nodeId()))
                .filter(loopback::isCutOff)
                .toList();
        var remedies = new ArrayList<>(loopback.remedies(cutOff));
        if (cutOff.size() == absent.size() && !cutOff.isEmpty()) {
            return remedies;
        }
        int missing = needed - present;
        var enough = absent.stream().filter(node -> node.votes() >= missing).toList();
        if (rules.waitForAll() && !absent.isEmpty()) {
            remedies.add("start or connect " + names(absent, " and ")
                    + ": all nodes must be online at the same time once (wait_for_all)");
        } else if (!enough.isEmpty()) {
            remedies.add("start or connect " + (enough.size() > 1 ? "one of " : "") + names(enough, ", "));
        } else if (!absent.isEmpty()) {
            remedies.add("start or connect enough of " + names(absent, ", ") + " to add " + missing + " more votes");
        }
        idleDevice().ifPresent(idle -> remedies.addAll(idle.remedies()));
        // Nodes that are cut off by an address, or have the vote of the device, are probably running and may be
        // quorate.
        if (present > 0
                && missing > 0
                && cutOff.isEmpty()
                && device.filter(DeviceState::elsewhere).isEmpty()) {
            remedies.add(override(present, missing, left.contains(DEVICE))
                    + ", only if the other nodes are powered off and stay off until they can reach this partition");
        }
        return remedies;
    }

    /** The votes of a device are always expected, so 'pvecm expected' helps only a partition that outweighs them. */
    private String override(int present, int missing, boolean deviceVotes) {
        if (deviceVotes || present > rules.deviceVotes()) {
            return "pvecm expected " + present;
        }
        int own = status.nodes().stream()
                .filter(node -> node.nodeId() == status.localNodeId())
                .mapToInt(QuorumStatus.Node::votes)
                .sum();
        return "corosync-quorumtool -v " + (own + Math.max(missing, rules.deviceVotes() + 1 - present));
    }

    private static String names(List<ResolvedNode> nodes, String separator) {
        return nodes.stream().map(ResolvedNode::name).collect(Collectors.joining(separator));
    }
}
