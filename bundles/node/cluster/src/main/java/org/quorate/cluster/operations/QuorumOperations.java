package org.quorate.cluster.operations;

import java.util.HashSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.node.demand.Demands;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.StandardJson;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Explains and overrides the vote tally. */
@Component
public final class QuorumOperations implements OperationProvider {
    private static final int QUORUM_DEVICE_ID = 0;

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public QuorumOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    /** The votes that are present and required. */
    public record Tally(boolean quorate, int present, int required) implements Reply {}

    @Operation("Show whether this partition is quorate, with the votes that are present and required.")
    @Route("GET /cluster/quorate")
    @Command("quorum tally")
    @Allowed(Allowed.USERS)
    public Tally tally() {
        var status = services.quorum().status();
        return new Tally(status.quorate(), status.totalVotes(), status.quorum());
    }

    @Operation("Set the expected votes of this partition until more votes appear or the node restarts.")
    @Command("quorum|pvecm expected {votes}")
    public void expected(
            OperationContext context,
            @Field(value = "votes, at least 1", least = 1) int votes,
            @Field(QuorumWarning.YES) @Alias("y") boolean yes)
            throws CommandFailedException, QuorumRefusedException {
        services.confirm(context, yes, advisor -> advisor.ofExpecting(votes));
        services.quorum().expectVotes(votes);
    }

    @Operation("Explain why this partition is or is not quorate, and what would change that.")
    @Route(value = "GET /cluster/quorum/explain", view = "document")
    @Command("quorum|pvecm explain")
    @Allowed("Sys.Audit")
    public QuorumExplanation explain(
            @Field(value = "comma-separated names or IDs of nodes to treat as failed", longest = 4096)
                    @Alias("w")
                    @Default("")
                    String without,
            @Field("treat the QDevice or quorum disk as failed") @Name("without-device") boolean withoutDevice) {
        var explainer = services.ofMember(QuorumExplainer.class, "quorum", OperationException.Kind.NO_CLUSTER);
        var gone = new HashSet<Integer>();
        for (var node : without.split(",", -1)) {
            if (!node.isBlank()) {
                gone.add(nodeId(node.strip()));
            }
        }
        if (withoutDevice) {
            if (services.quorum().status().device().isEmpty()) {
                throw OperationException.invalid("without-device", "no QDevice or quorum disk is active");
            }
            gone.add(QUORUM_DEVICE_ID);
        }
        return withKeyMismatches(explainer.explain(gone));
    }

    static StandardJson document(QuorumExplanation result) {
        return new StandardJson(result.document());
    }

    /** The vote tally cannot tell a node with another key from one that is off. */
    private QuorumExplanation withKeyMismatches(QuorumExplanation plain) {
        var mismatches = services.find(ClusterRing.class).stream()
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

    private int nodeId(String node) {
        var nodes = services.core(KnownNodes.class, "configuration").members().nodes();
        return nodes.stream()
                .filter(known -> known.name().equals(node)
                        || Integer.toUnsignedString(known.nodeId()).equals(node))
                .findFirst()
                .map(ResolvedNode::nodeId)
                .orElseThrow(() -> OperationException.invalid(
                        "without",
                        "unknown node " + node + "; the nodes are "
                                + nodes.stream().map(ResolvedNode::name).collect(Collectors.joining(", "))));
    }
}
