package org.quorate.rest.guest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.Inline;
import org.quorate.rest.response.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/replication}: the replication jobs of a node's guests. */
@Component(service = NodeReplicationResource.class)
@JakartarsResource
@Path("nodes/{node}/replication")
public final class NodeReplicationResource {
    private final String self;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A job. It has no times or failure count, because Quorate does not run it; {@code error} states that unless the job is disabled. */
    public record Status(@Inline ReplicationResource.Job job, String source, String vmtype, Optional<String> error)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public NodeReplicationResource(
            @Reference NodeIdentity self, @Reference Inventory inventory, @Reference ClusterTree tree) {
        this.self = self.name();
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    /** Lists the jobs of the node's guests that the caller may see. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Status> list(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("guest")
                    @Field(value = "guest whose jobs to list", least = 100, most = 999_999_999, optional = true)
                    @Nullable
                    Long guest,
            @Context SecurityContext security) {
        var config = ReplicationConfig.parse(files.read(ReplicationConfig.FILE));
        return config.jobs().stream()
                .filter(job -> guest == null || job.guest() == guest)
                .filter(job -> ReplicationResource.may(security, ReplicationResource.AUDIT, job.guest()))
                .flatMap(job -> local(config, job).stream())
                .toList();
    }

    /** Returns one job. */
    @GET
    @Path("{id}/status")
    @Allowed(Allowed.USERS)
    public Status status(
            @PathParam("node") @Field("node name") String node,
            @PathParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @Context SecurityContext security) {
        long vmid = ReplicationResource.authorize(security, ReplicationResource.AUDIT, id);
        var config = ReplicationConfig.parse(files.read(ReplicationConfig.FILE));
        return local(config, ReplicationResource.require(config, id))
                .orElseThrow(() -> ApiException.notFound("on " + self + ", guest " + vmid));
    }

    private Optional<Status> local(ReplicationConfig config, ReplicationConfig.Job job) {
        var error = Optional.of("Quorate does not run replication jobs")
                .filter(_ -> !job.section().isSet("disable"));
        return inventory
                .guest(job.guest())
                .filter(guest -> guest.node().equals(self))
                .map(guest -> new Status(ReplicationResource.Job.of(config, job), self, guest.type(), error));
    }
}
