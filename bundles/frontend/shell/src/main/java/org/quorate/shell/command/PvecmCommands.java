package org.quorate.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.ClusterRing;
import org.quorate.shell.result.ClusterReport;
import org.quorate.shell.result.ClusterReport.ClusterInformation;
import org.quorate.shell.result.MembershipReport;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.tree.ClusterTree;

/** Those commands of {@code pvecm} that there are. */
@Component(service = PvecmCommands.class)
@GogoCommand(
        scope = "pvecm",
        function = {"status", "nodes", "expected", "explain", "keygen"})
public final class PvecmCommands {
    private static final String USUAL_BYTES = "" + AuthKey.USUAL_BYTES;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumAdvisor advisor;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Quorum quorum;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumExplainer explainer;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ActiveConfiguration configuration;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NodeDirectory directory;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterRing ring;

    /** The whole report. */
    @Descriptor("Shows cluster, votes and members, as Proxmox VE does")
    public ClusterReport status() throws CommandFailedException {
        var files = tree;
        return new ClusterReport(
                information(),
                quorum().status(),
                ZonedDateTime.now(),
                files == null ? List.of() : files.problems(),
                Optional.ofNullable(advisor).flatMap(QuorumAdvisor::device));
    }

    /** Members only. */
    @Descriptor("Lists the members with their votes")
    public MembershipReport nodes() throws CommandFailedException {
        return new MembershipReport(quorum().status());
    }

    /** For this partition, until the next restart. */
    @Descriptor("Sets the expected votes of this partition until more votes appear or the node restarts")
    @Audited
    public void expected(
            CommandSession session,
            @Descriptor(QuorumGuard.YES)
                    @Parameter(
                            names = {"-y", "--yes"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean yes,
            @Descriptor("votes, at least 1") int votes)
            throws CommandFailedException {
        if (votes < 1) {
            throw new CommandFailedException("expected votes: found " + votes + ", must be at least 1");
        }
        QuorumGuard.check(session, advisor, yes, service -> service.ofExpecting(votes));
        try {
            quorum().expectVotes(votes);
        } catch (QuorumRefusedException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    /** Also what would be: {@code explain --without n2,n3}. */
    @Descriptor("Explains why this partition is or is not quorate, and what would change that")
    public QuorumExplanation explain(
            @Descriptor("comma-separated names or IDs of members to treat as failed")
                    @Parameter(
                            names = {"-w", "--without"},
                            absentValue = "")
                    String without)
            throws CommandFailedException {
        var gone = new HashSet<Integer>();
        for (var node : without.split(",")) {
            if (!node.isBlank()) {
                gone.add(nodeId(node.strip()));
            }
        }
        return withKeyMismatches(Required.service(explainer, "quorum").explain(gone));
    }

    /** The vote tally cannot tell a node with another key from one that is off. */
    private QuorumExplanation withKeyMismatches(QuorumExplanation plain) {
        var mismatches = Optional.ofNullable(ring).stream()
                .flatMap(service -> service.authenticationFailures().stream())
                .filter(AuthenticationFailures::keyMismatch)
                .map(peer -> peer.problem() + "; " + AuthenticationFailures.REMEDY);
        return new QuorumExplanation(
                plain.quorate(),
                plain.reason(),
                plain.present(),
                plain.required(),
                plain.expected(),
                plain.sources(),
                plain.tolerated(),
                plain.fatal(),
                plain.blocked(),
                Stream.concat(mismatches, plain.remedies().stream()).toList(),
                plain.since(),
                plain.event());
    }

    private int nodeId(String node) throws CommandFailedException {
        var nodes = Required.service(directory, "inventory").nodes();
        return nodes.stream()
                .filter(known -> known.name().equals(node)
                        || Integer.toUnsignedString(known.nodeId()).equals(node))
                .findFirst()
                .map(ClusterNode::nodeId)
                .orElseThrow(() -> new CommandFailedException("explain: unknown node " + node + "; the nodes are "
                        + nodes.stream().map(ClusterNode::name).collect(Collectors.joining(", "))));
    }

    /** On this machine; the other nodes need a copy of it. */
    @Descriptor("Writes a new cluster key to a file that only its owner can read")
    @Audited
    public void keygen(
            @Descriptor("key size in bytes")
                    @Parameter(
                            names = {"-s", "--size"},
                            absentValue = USUAL_BYTES)
                    int bytes,
            @Descriptor("overwrite an existing file")
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("path of the file") String file)
            throws CommandFailedException {
        try {
            AuthKey.generate(Path.of(file), bytes, force);
        } catch (IOException e) {
            throw new CommandFailedException("keygen: " + e.getMessage());
        }
    }

    private Quorum quorum() throws CommandFailedException {
        return Required.service(quorum, "quorum");
    }

    private Optional<ClusterInformation> information() {
        return Optional.ofNullable(configuration).map(active -> {
            ClusterConfig cluster = active.cluster();
            return new ClusterInformation(
                    cluster.clusterName(),
                    cluster.configVersion(),
                    cluster.totem().transport(),
                    cluster.totem().encrypted());
        });
    }
}
