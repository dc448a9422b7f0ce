package org.quorate.quorum.votequorum;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumExplanation.Proof;
import org.quorate.quorum.votequorum.CountMemory.Known;
import org.quorate.quorum.votes.UnusableRulesException;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.DuplicateNode;
import org.quorate.ring.QuarantinedNode;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStall;
import org.quorate.ring.RingStatus;
import org.quorate.spi.quorum.Abstention;
import org.quorate.spi.quorum.ImpairedVoters;

/** Explains the last count, whoever has counted. */
@Component
public final class Explainer implements QuorumExplainer {
    private final ActiveConfiguration configuration;
    private final CountMemory memory;
    private final DeviceReports devices;
    private final List<Abstention> abstentions = new CopyOnWriteArrayList<>();

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterRing ring;

    private final List<ImpairedVoters> impairments = new CopyOnWriteArrayList<>();

    /** With what is remembered. */
    @Activate
    public Explainer(
            @Reference ActiveConfiguration configuration,
            @Reference CountMemory memory,
            @Reference DeviceReports devices) {
        this.configuration = configuration;
        this.memory = memory;
        this.devices = devices;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addAbstention(Abstention abstention) {
        abstentions.add(abstention);
    }

    void removeAbstention(Abstention abstention) {
        abstentions.removeIf(one -> one == abstention);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addImpairments(ImpairedVoters source) {
        impairments.add(source);
    }

    void removeImpairments(ImpairedVoters source) {
        impairments.removeIf(one -> one == source);
    }

    @Override
    public QuorumExplanation explain(Set<Integer> without) {
        var members = configuration.members();
        var nodes = members.nodes();
        check(without, nodes);
        var duplicate = Optional.ofNullable(ring).flatMap(ClusterRing::duplicate);
        if (duplicate.filter(DuplicateNode::stoodDown).isPresent()) {
            var plain = Reasoning.uncounted(false, duplicate.get().problem(), nodes, Optional.empty());
            return reworded(plain, plain.reason(), List.of(duplicate.get().remedy()));
        }
        return memory.known()
                .map(known -> explain(known, members, without))
                .map(explanation -> without.isEmpty() ? withQuarantines(explanation, members) : explanation)
                .map(explanation -> duplicate
                        .map(other -> withDuplicate(explanation, other))
                        .orElse(explanation))
                .orElseGet(() -> Reasoning.uncounted(
                        false,
                        "no votes are counted yet; see 'quorate bundle list' and the log",
                        nodes,
                        Optional.empty()));
    }

    private QuorumExplanation explain(Known known, ClusterMembers members, Set<Integer> without) {
        var nodes = members.nodes();
        var counted = known.status();
        if (!counted.provider().equals(CountedStatus.PROVIDER)) {
            return Reasoning.uncounted(
                    counted.quorate(),
                    "no votes are counted, because quorum.provider is not configured",
                    nodes,
                    Optional.empty());
        }
        if (counted.nodes().isEmpty()) {
            return Reasoning.uncounted(
                    false,
                    "this node is not in a ring; if the ring was stopped, run 'systemctl restart corosync' or 'quorate ring start'; otherwise see 'quorate ring status' and the log",
                    nodes,
                    Optional.of(known));
        }
        var impaired = new HashMap<Integer, String>();
        impairments.forEach(source -> impaired.putAll(QuorumInputs.impaired(source)));
        var reasons = abstentions.stream().map(QuorumInputs::reason).toList();
        var device = devices.observe(configuration, counted);
        var proofs = proofs(known);
        device.flatMap(one -> one.report().proof()).ifPresent(proof -> proofs.put(Reasoning.DEVICE, proof));
        try {
            return new Reasoning(
                            counted,
                            members,
                            ConfiguredRules.of(configuration),
                            proofs,
                            reasons,
                            impaired,
                            device.map(DeviceReports.Observed::state))
                    .explain(without, known.change());
        } catch (UnusableRulesException e) {
            return Reasoning.uncounted(
                    counted.quorate(),
                    e.getMessage() + "; the previous quorum settings stay active",
                    nodes,
                    Optional.of(known));
        }
    }

    /** Names the stalls and the quarantined nodes. The remedy of those nodes is a repair: a quorum runs elsewhere, so they must not force one. */
    private QuorumExplanation withQuarantines(QuorumExplanation plain, ClusterMembers members) {
        var service = ring;
        var quarantined = service == null ? List.<QuarantinedNode>of() : service.quarantined();
        var reason = new StringBuilder(plain.reason());
        var remedies = new ArrayList<String>();
        for (var stall : service == null ? List.<RingStall>of() : service.stalls()) {
            reason.append("; ").append(stall.problem());
            remedies.add(stall.remedy());
        }
        for (var node : quarantined) {
            reason.append("; ").append(node.problem());
            remedies.add("repair " + node.name() + ": " + node.remedy());
        }
        if (quarantined.stream()
                .noneMatch(node -> node.nodeId() == members.local().nodeId())) {
            remedies.addAll(plain.remedies());
        }
        return reworded(plain, reason.toString(), remedies);
    }

    private static QuorumExplanation withDuplicate(QuorumExplanation plain, DuplicateNode other) {
        var remedies = new ArrayList<>(plain.remedies());
        remedies.addFirst(other.remedy());
        return reworded(plain, plain.reason() + "; " + other.problem(), remedies);
    }

    private static QuorumExplanation reworded(QuorumExplanation plain, String reason, List<String> remedies) {
        return new QuorumExplanation(
                plain.quorate(),
                reason,
                plain.present(),
                plain.required(),
                plain.expected(),
                plain.sources(),
                plain.tolerated(),
                plain.fatal(),
                plain.blocked(),
                remedies,
                plain.since(),
                plain.event());
    }

    /** That members are there shows the token, which does not come round without one of them. */
    private Map<Integer, Proof> proofs(Known known) {
        var proofs = new HashMap<>(known.proofs());
        var service = ring;
        var present = service == null ? Optional.<RingStatus>empty() : Optional.of(service.status());
        if (present.filter(now -> now.phase() == RingPhase.OPERATIONAL
                        && now.ring().equals(known.status().ring()))
                .isPresent()) {
            var proof = new Proof(
                    Instant.now(), "the token of ring " + known.status().ring());
            known.status().nodes().forEach(node -> proofs.put(node.nodeId(), proof));
        }
        return proofs;
    }

    private static void check(Set<Integer> without, List<ResolvedNode> nodes) {
        for (int id : without) {
            if (id != Reasoning.DEVICE && nodes.stream().noneMatch(node -> node.nodeId() == id)) {
                throw new IllegalArgumentException("unknown node " + Integer.toUnsignedString(id) + "; the nodes are "
                        + nodes.stream()
                                .map(node -> Integer.toUnsignedString(node.nodeId()))
                                .collect(Collectors.joining(", ")));
            }
        }
    }
}
