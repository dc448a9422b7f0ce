package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Invitation;
import org.quorate.config.ClusterConfig;
import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.LeaveRequest;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/config}: the contents of {@code corosync.conf}. */
@Component(service = ConfigResource.class)
@JakartarsResource
@Path("cluster/config")
public final class ConfigResource {
    private final Entry entry;

    /** Shows the cluster of this node. */
    @Activate
    public ConfigResource(@Reference Entry entry) {
        this.entry = entry;
    }

    /** Lists the resources below this path. */
    @GET
    @Allowed("Sys.Audit")
    public List<IndexEntry> index() {
        return IndexEntry.of("nodes", "totem", "corosync", "join", "qdevice", "apiversion", "token", "leave");
    }

    /** Returns the version of the join API. Nodes with different versions cannot join each other. */
    @GET
    @Path("apiversion")
    @Allowed("Sys.Audit")
    public int apiVersion() {
        return Invitation.API_VERSION;
    }

    /**
     * Creates a cluster with this node as its only member. The node restarts.
     *
     * @return the name of the task
     */
    @POST
    public String create(
            @FormParam("clustername")
                    @Field(value = "cluster name", pattern = NodeName.PATTERN, rule = NodeName.RULE, longest = 15)
                    String cluster,
            @FormParam("token-coefficient")
                    @Field(
                            value = "milliseconds that each node adds to the token timeout",
                            most = CreateRequest.MAX_TOKEN_COEFFICIENT,
                            optional = true)
                    @Nullable
                    Integer tokenCoefficient,
            @BeanParam Membership membership,
            @BeanParam Links links,
            @Context SecurityContext caller)
            throws IOException {
        var request = new CreateRequest(
                cluster,
                membership.spec(links),
                tokenCoefficient == null ? CreateRequest.DEFAULT_TOKEN_COEFFICIENT : tokenCoefficient,
                CreateRequest.DEFAULT_LINK_MODE);
        return entry.begin("clustercreate", cluster, caller, request);
    }

    /**
     * Removes this node from its cluster. The node restarts as a standalone node, with a new certificate.
     *
     * @return the name of the task
     */
    @POST
    @Path("leave")
    public String leave(
            @FormParam("force") @Field(value = "leave even if the cluster is unreachable", optional = true) @Nullable
                    Boolean force,
            @FormParam("keep-guests") @Field(value = "leave although this node owns guests", optional = true) @Nullable
                    Boolean keepGuests,
            @FormParam("dry-run") @Field(value = "run only the checks", optional = true) @Nullable Boolean dryRun,
            @Context SecurityContext caller)
            throws IOException {
        var cluster = entry.cluster().orElseThrow(Entry::inNoCluster);
        var request = new LeaveRequest(
                Optional.empty(),
                Boolean.TRUE.equals(force),
                Boolean.TRUE.equals(keepGuests),
                Boolean.TRUE.equals(dryRun));
        return entry.startWorker(
                request.dryRun() ? "clusterleavecheck" : "clusterleave", cluster.clusterName(), caller, request);
    }

    /** Returns the nodelist; empty on a standalone node. */
    @GET
    @Path("nodes")
    @Allowed("Sys.Audit")
    public List<ConfigReplies.Node> nodes() {
        return entry.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(ConfigReplies.Node::of)
                .toList();
    }

    /** Returns the totem section; empty on a standalone node. */
    @GET
    @Path("totem")
    @Allowed("Sys.Audit")
    public Map<String, Object> totem() {
        return entry.cluster().map(ConfigResource::totem).orElse(Map.of());
    }

    static Map<String, Object> totem(ClusterConfig cluster) {
        var totem = new TreeMap<String, Object>();
        for (var section : cluster.document().sections("totem")) {
            section.entries().forEach(entry -> totem.put(entry.key(), entry.value()));
        }
        totem.keySet().remove("key"); // the secret itself, if it is in the file
        var interfaces = new TreeMap<String, Object>();
        for (var section : cluster.document().sections("totem.interface")) {
            var values = new TreeMap<String, Object>();
            section.entries().forEach(entry -> values.put(entry.key(), entry.value()));
            interfaces.put(
                    section.value("linknumber")
                            .or(() -> section.value("ringnumber"))
                            .orElse("0"),
                    values);
        }
        totem.put("interface", interfaces);
        return totem;
    }
}
