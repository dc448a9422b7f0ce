package org.quorate.cluster.operations;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.NodeCertificates;
import org.quorate.config.NodeEntry;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.mode.PassiveMode;
import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.Credentials;
import org.quorate.provisioning.JoinOptions;
import org.quorate.provisioning.JoinRequest;
import org.quorate.provisioning.LeaveRequest;
import org.quorate.provisioning.NodeSpec;
import org.quorate.provisioning.Request;
import org.quorate.provisioning.RequestCodec;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tasks.Tasks;

/** Creates, joins or leaves a cluster. Each runs as a task in a worker process, because the node restarts. */
@Component
public final class MembershipOperations implements OperationProvider {

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public MembershipOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    /** The nodelist entry that this node asks for. It keeps its name. */
    public record Membership(
            @Field(value = "node ID of this node", least = 1, most = NodeSpec.MAX_ID)
            Optional<Integer> nodeid,

            @Field(value = "votes of this node", least = 1, most = NodeSpec.MAX_VOTES)
            @Default("" + NodeSpec.DEFAULT_VOTES)
            int votes,

            Links links) {
        NodeSpec spec() {
            return new NodeSpec(
                    Optional.empty(), nodeid.map(OptionalInt::of).orElse(OptionalInt.empty()), votes, links.links());
        }
    }

    @Operation(
            "Start a task that creates a cluster with this node as its only member.\nThe node restarts. 'pvecm create' also waits for the result.")
    @Route("POST /cluster/config")
    @Command("cluster create {clustername}")
    public String create(
            OperationContext context,
            @Field(value = "cluster name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE, longest = 15)
                    String clustername,
            @Field(
                            value = "milliseconds that each node adds to the token timeout",
                            most = CreateRequest.MAX_TOKEN_COEFFICIENT)
                    @Name("token-coefficient")
                    @Default("" + CreateRequest.DEFAULT_TOKEN_COEFFICIENT)
                    int tokenCoefficient,
            Membership membership)
            throws IOException {
        var request =
                new CreateRequest(clustername, membership.spec(), tokenCoefficient, CreateRequest.DEFAULT_LINK_MODE);
        requireStandalone();
        return startWorker("clustercreate", clustername, context, request);
    }

    @Operation("Show the information that a node needs to join this cluster.")
    @Route("GET /cluster/config/join")
    @Command("cluster join-info")
    @Allowed("Sys.Audit")
    public ConfigReplies.JoinInformation information(
            @Field(
                            value = "member that the joining node should contact",
                            pattern = NodeEntry.NAME,
                            rule = NodeEntry.NAME_RULE)
                    Optional<String> node) {
        var cluster = services.requireCluster();
        if (node.isPresent()
                && cluster.nodes().stream().noneMatch(known -> known.name().equals(node.get()))) {
            throw OperationException.notFound("node '" + node.get() + "'");
        }
        return new ConfigReplies.JoinInformation(
                cluster.nodes().stream().map(this::joinable).toList(),
                node.orElseGet(
                        () -> services.core(NodeIdentity.class, "configuration").name()),
                ConfigReplies.totem(cluster),
                Digest.of(cluster.document().text().getBytes(StandardCharsets.UTF_8)));
    }

    private ConfigReplies.JoinTarget joinable(NodeEntry node) {
        return new ConfigReplies.JoinTarget(
                ConfigReplies.Node.of(node),
                services.find(NodeDirectory.class)
                        .flatMap(nodes -> nodes.find(node.name()))
                        .map(ClusterNode::address)
                        .orElse(node.ringAddresses().firstEntry().getValue()),
                services.ofFeature(NodeCertificates.class, "access").fingerprint(node.name()));
    }

    @Operation(
            "Start a task that joins this node to a cluster.\nThe node restarts, with the files and users of that cluster. 'pvecm add' also waits for the result.")
    @Route("POST /cluster/config/join")
    @Command(value = "cluster join {hostname}", prompted = "password")
    public String join(
            OperationContext context,
            @Field(
                            value = "address of a cluster member",
                            pattern = "[0-9A-Za-z\\[][0-9A-Za-z.:\\[\\]-]{0,254}",
                            rule = "HOST or HOST:PORT")
                    String hostname,
            @Field(
                            value = "SHA-256 fingerprint of the member's certificate",
                            pattern = "[0-9A-Fa-f]{2}(:[0-9A-Fa-f]{2}){31}",
                            rule = "32 hexadecimal pairs separated by colons")
                    String fingerprint,
            @Field(
                            value = "password of root@pam on the member, in place of a token",
                            pattern = "[^\\r\\n]*",
                            rule = "one line",
                            longest = 128)
                    @Secret
                    Optional<String> password,
            @Field(value = "join token", pattern = "[!-~]+", rule = "a join token") @Secret Optional<String> token,
            @Field("join even if a check fails") boolean force,
            @Field("bring the guests of this node along, with their firewall files, pools and storages")
                    @Name("keep-guests")
                    boolean keepGuests,
            @Field("run only the checks, and list the changes") @Name("dry-run") boolean dryRun,
            Membership membership)
            throws IOException {
        if (token.isPresent() && password.isPresent()) {
            throw OperationException.invalid("token", "cannot be combined with a password");
        }
        var credentials = token.map(secret -> new Credentials(Credentials.Method.TOKEN, secret))
                .or(() -> password.map(secret -> new Credentials(Credentials.Method.PASSWORD, secret)))
                .orElseThrow(
                        () -> OperationException.invalid(context.isCommand() ? "token" : "password", "is required"));
        var request = new JoinRequest(hostname, membership.spec(), Optional.of(fingerprint), credentials, force);
        if (!keepGuests) { // otherwise the worker decides, because the request may complete an interrupted join
            requireStandalone();
            refuseBelowProxmox("; to join with guests, add --keep-guests");
        }
        return startWorker(
                dryRun ? "clusterjoincheck" : "clusterjoin",
                "",
                context,
                RequestCodec.encode(request, new JoinOptions(keepGuests, dryRun)));
    }

    @Operation(
            "Start a task that removes this node from its cluster.\nThe node restarts as a standalone node, with a new certificate. 'pvecm leave' also waits for the result.")
    @Route("POST /cluster/config/leave")
    @Command("cluster leave")
    public String leave(
            OperationContext context,
            @Field("leave even if the cluster is unreachable") boolean force,
            @Field("leave although this node owns guests") @Name("keep-guests") boolean keepGuests,
            @Field("run only the checks") @Name("dry-run") boolean dryRun)
            throws IOException {
        return startWorker(
                dryRun ? "clusterleavecheck" : "clusterleave",
                services.requireCluster().clusterName(),
                context,
                new LeaveRequest(Optional.empty(), force, keepGuests, dryRun));
    }

    private void requireStandalone() {
        services.cluster().ifPresent(cluster -> {
            throw OperationException.conflict("this node already belongs to the cluster " + cluster.clusterName());
        });
    }

    /** Returns the ID of the task. */
    private String startWorker(String type, String subject, OperationContext context, Request request)
            throws IOException {
        refuseBelowProxmox("");
        return startWorker(type, subject, context, RequestCodec.encode(request));
    }

    private static void refuseBelowProxmox(String alternative) {
        if (PassiveMode.isBelowProxmox()) {
            throw OperationException.conflict(
                    "Proxmox VE manages the membership of this host; use its web interface or its pvecm" + alternative);
        }
    }

    private String startWorker(String type, String subject, OperationContext context, String request)
            throws IOException {
        var task = services.ofFeature(Tasks.class, "tasks")
                .start(type, subject, context.caller().getName(), List.of(RequestCodec.WORKER_COMMAND), request);
        context.warn("the task has started; for its result, run: quorate task log " + task);
        return task;
    }
}
