package org.quorate.cluster.operations;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.Invitation;
import org.quorate.access.JoinTokens.Step;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.node.demand.Demands;
import org.quorate.operations.ByJoiner;
import org.quorate.operations.Joiner;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Adds and removes other nodes. */
@Component
public final class NodelistOperations implements OperationProvider {

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public NodelistOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    @Operation(
            "Add a node to the cluster configuration; its votes count once it has joined.\nUse this if you copy the configuration and key to the node yourself.")
    @Command("cluster node add {name}")
    @Command("pvecm addnode {name}")
    public AddedNode add(
            @Field("node name") String name,
            Links links,
            @Field("node ID; default: the lowest free ID") Optional<Integer> nodeid,
            @Field("number of votes") @Default("1") int votes,
            @Field("address to use if no link is given") @Name("new_node_ip") @Default("") String address,
            @Field("join API version of the new node") @Name("apiversion") @Default("0") int apiVersion,
            @Field("proceed even if the node was added before but has not joined") @Alias("f") boolean force)
            throws ConfigurationException, InterruptedException {
        var addresses = links.given();
        addresses.values().removeIf(String::isEmpty);
        addresses.replaceAll((_, text) -> text.replaceFirst("^address=", ""));
        if (addresses.isEmpty() && !address.isEmpty()) {
            addresses.put(0, address);
        }
        if (apiVersion > Invitation.API_VERSION) {
            throw OperationException.conflict(
                    "the new node uses join API version " + apiVersion + ", but this node supports version "
                            + Invitation.API_VERSION + "; install the same version on both");
        }
        try {
            var entry = new NodeEntry(nodeid.orElse(0), name, votes, addresses, 0);
            var cluster =
                    force ? services.nodes().addAgain(entry) : services.nodes().add(entry);
            var added = cluster.nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> OperationException.conflict(name + " was removed by a concurrent change"));
            return new AddedNode(
                    added, cluster.configVersion(), cluster.document().text());
        } catch (IllegalArgumentException e) {
            throw new OperationException(OperationException.Kind.INVALID, String.valueOf(e.getMessage()));
        }
    }

    @Operation("Show what removing a node would do to the quorum.")
    @Route("GET /cluster/config/nodes/{node}/impact")
    @Command("cluster node impact {node}")
    @Allowed("Sys.Audit")
    public ConfigReplies.RemovalImpact impact(
            @Field(value = "node name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node) {
        if (services.configuration().cluster().nodes().stream()
                .noneMatch(known -> known.name().equals(node))) {
            throw OperationException.notFound("node '" + node + "'");
        }
        var service = services.find(QuorumAdvisor.class).orElse(null);
        var impact = service == null
                ? new Impact(false, List.of("The effect on the quorum is unknown: the quorum service is not running."))
                : service.ofRemoving(node);
        return new ConfigReplies.RemovalImpact(
                impact.dangerous(),
                impact.lines(),
                Optional.of(impact.refusal()).filter(reason -> !reason.isEmpty()));
    }

    @Operation("Remove a node from the cluster permanently.")
    @Command("cluster node remove {name}")
    @Command("pvecm delnode {name}")
    public void remove(
            OperationContext context,
            @Field("node name") String name,
            @Field(QuorumWarning.YES) @Alias("y") boolean yes)
            throws CommandFailedException, ConfigurationException, InterruptedException {
        services.confirm(context, yes, advisor -> advisor.ofRemoving(name));
        services.nodes().remove(name);
    }

    @Operation(
            "Remove a node from the cluster permanently.\nA join token only cancels the invitation of a node that has not joined.")
    @Route("DELETE /cluster/config/nodes/{node}")
    @ByJoiner(Step.CANCEL)
    public void removeOrCancel(
            Caller caller,
            @Field(value = "node name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node)
            throws InterruptedException {
        // A removal can fail after it has taken effect, so the names are read first.
        var names = services.configuration().cluster().nodes().stream()
                .map(known -> known.name())
                .toList();
        try {
            if (caller instanceof Joiner joiner) {
                joiner.use(Step.CANCEL);
                services.nodes().takeBack(node);
            } else {
                services.nodes().remove(node);
            }
        } catch (ConfigurationException e) {
            if (!(caller instanceof Joiner) && !names.contains(node)) {
                throw new OperationException(
                        OperationException.Kind.MISSING,
                        "node '" + node + "' does not exist in this cluster; its nodes are "
                                + String.join(", ", names));
            }
            throw AdmissionOperations.refused(e);
        }
    }
}
