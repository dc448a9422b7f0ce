package org.quorate.rest.resource;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.StandardJson;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.status.ClusterLog;
import org.quorate.status.LogRecord;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeProblem;

/** {@code /cluster}: status, quorum and log. */
@Component(service = ClusterResource.class)
@JakartarsResource
@Path("cluster")
public final class ClusterResource {
    private static final String AUDIT = "Sys.Audit";
    private static final int QUORUM_DEVICE_ID = 0;

    private final NodeDirectory nodes;
    private final Entry entry;
    private final Quorum quorum;
    private final ClusterLog log;

    /** Null on a standalone node. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumExplainer explainer;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    /** Creates the resource. */
    @Activate
    public ClusterResource(
            @Reference NodeDirectory nodes,
            @Reference Entry entry,
            @Reference Quorum quorum,
            @Reference ClusterLog log) {
        this.nodes = nodes;
        this.entry = entry;
        this.quorum = quorum;
        this.log = log;
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(Allowed.USERS)
    public List<IndexEntry> index() {
        return IndexEntry.of(
                "backup-info",
                "config",
                "drbd",
                "events",
                "fence",
                "files",
                "firewall",
                "ha",
                "health",
                "links",
                "log",
                "metrics",
                "nextid",
                "options",
                "panels",
                "plugins",
                "quorate",
                "quorum",
                "replication",
                "resources",
                "rrddata",
                "status",
                "tasks",
                "timeline",
                "versions");
    }

    /** Lists the cluster, unless this node is standalone, and then its nodes. */
    @GET
    @Path("status")
    @Allowed(AUDIT)
    public List<StatusReply> status() {
        var members = nodes.nodes();
        var status = new ArrayList<StatusReply>();
        entry.cluster()
                .ifPresent(cluster -> status.add(new StatusReply.ClusterItem(
                        "cluster",
                        "cluster",
                        cluster.clusterName(),
                        cluster.configVersion(),
                        members.size(),
                        quorum.status().quorate())));
        var files = tree;
        var problems = files == null ? List.<TreeProblem>of() : files.problems();
        members.forEach(node -> status.add(StatusReply.NodeItem.of(node, problems)));
        return status;
    }

    /** Explains why the cluster is quorate or not, and what would change that. */
    @GET
    @Path("quorum/explain")
    @Allowed(AUDIT)
    public StandardJson explain(
            @QueryParam("without")
                    @DefaultValue("")
                    @Field(value = "comma-separated names of nodes to treat as failed", longest = 4096, optional = true)
                    String without,
            @QueryParam("without-device")
                    @Field(value = "treat the QDevice or quorum disk as failed", optional = true)
                    @Nullable
                    Boolean withoutDevice) {
        var present = explainer;
        if (present == null) {
            throw Entry.inNoCluster();
        }
        var gone = new HashSet<Integer>();
        for (var name : without.split(",")) {
            if (!name.isBlank()) {
                gone.add(nodeId(name.strip()));
            }
        }
        if (Boolean.TRUE.equals(withoutDevice)) {
            if (quorum.status().device().isEmpty()) {
                throw ApiException.invalid("without-device", "no QDevice or quorum disk is active");
            }
            gone.add(QUORUM_DEVICE_ID);
        }
        return new StandardJson(present.explain(gone).document());
    }

    private int nodeId(String name) {
        return nodes.find(name)
                .map(ClusterNode::nodeId)
                .orElseThrow(() -> ApiException.invalid("without", "there is no node " + name));
    }

    /** Lists the newest log entries. Without {@code Sys.Syslog}, callers see only their own. */
    @GET
    @Path("log")
    @Allowed(Allowed.USERS)
    public List<LogEntry> log(
            @QueryParam("max")
                    @DefaultValue("50")
                    @Field(value = "maximum number of entries", least = 1, most = 100_000, optional = true)
                    int max,
            @Context SecurityContext caller) {
        var user = caller.isUserInRole("Sys.Syslog")
                ? Optional.<String>empty()
                : Optional.of(caller.getUserPrincipal().getName());
        return log.newest(max, user).stream().map(LogEntry::of).toList();
    }

    /** An entry of the cluster log; {@code pri} is its syslog priority. */
    public record LogEntry(
            long uid, String id, long time, int pri, String tag, long pid, String node, String user, String msg)
            implements Reply {
        static LogEntry of(LogRecord entry) {
            long uid = Integer.toUnsignedLong(entry.uid());
            return new LogEntry(
                    uid,
                    uid + ":" + entry.node(),
                    Integer.toUnsignedLong(entry.timeSeconds()),
                    entry.priority(),
                    entry.tag(),
                    Integer.toUnsignedLong(entry.pid()),
                    entry.node(),
                    entry.user(),
                    entry.message());
        }
    }
}
