package org.quorate.rest.guest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.rest.response.Inline;
import org.quorate.rest.response.JsonName;
import org.quorate.rest.response.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.ReplicationStatus;
import org.quorate.storage.Replications;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/replication}: the replication jobs of a node's guests. */
@Component(service = NodeReplicationResource.class)
@JakartarsResource
@Path("nodes/{node}/replication")
public final class NodeReplicationResource {

    private final Demands demands;
    private final String self;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A job and its state. Times are seconds since the epoch, or 0. {@code pid} is the node's process while the job runs. */
    public record Status(
            @Inline ReplicationResource.Job job,
            String source,
            String vmtype,
            @JsonName("last_sync") long lastSync,
            @JsonName("last_try") long lastTry,
            @JsonName("next_sync") long nextSync,
            @JsonName("fail_count") int failCount,
            double duration,
            Optional<Long> pid,
            Optional<String> error)
            implements Reply {}

    /** A line of a job's log, numbered from 1. */
    public record JobLogLine(
            @JsonName("n") int number, @JsonName("t") String text) implements Reply {}

    /** Creates the resource. */
    @Activate
    public NodeReplicationResource(
            @Reference Demands demands,
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree) {
        this.self = self.name();
        this.demands = demands;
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
        return (config.jobs().isEmpty() ? List.<ReplicationStatus>of() : statuses())
                .stream()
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
        return require(security, ReplicationResource.AUDIT, id);
    }

    /** Returns the log of the current or last run. */
    @GET
    @Path("{id}/log")
    @Allowed(Allowed.USERS)
    public List<JobLogLine> log(
            @PathParam("node") @Field("node name") String node,
            @PathParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @QueryParam("start") @Field(value = "lines to skip", least = 0, optional = true) @Nullable Long start,
            @QueryParam("limit")
                    @Field(value = "maximum number of lines; 0 means all", least = 0, optional = true)
                    @Nullable
                    Long limit,
            @Context SecurityContext security) {
        require(security, ReplicationResource.AUDIT, id);
        var lines = service().log(id);
        return IntStream.range(0, lines.size())
                .mapToObj(index -> new JobLogLine(index + 1, lines.get(index)))
                .skip(start == null ? 0 : start)
                .limit(limit == null || limit == 0 ? lines.size() : limit)
                .toList();
    }

    /** Runs a job as soon as possible. */
    @POST
    @Path("{id}/schedule_now")
    @Allowed(Allowed.USERS)
    public void scheduleNow(
            @PathParam("node") @Field("node name") String node,
            @PathParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @Context SecurityContext security) {
        require(security, ReplicationResource.REPLICATE, id);
        try {
            service().scheduleNow(id);
        } catch (StorageException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    private Status require(SecurityContext security, String privilege, String id) {
        long vmid = ReplicationResource.authorize(security, privilege, id);
        var config = ReplicationConfig.parse(files.read(ReplicationConfig.FILE));
        ReplicationResource.require(config, id);
        return statuses().stream()
                .filter(job -> job.id().equals(id))
                .flatMap(job -> local(config, job).stream())
                .findFirst()
                .orElseThrow(() -> ApiException.notFound("on " + self + ", guest " + vmid));
    }

    private Replications service() {
        return FeatureServices.of(demands, Replications.class, Subsystem.REPLICATION)
                .get();
    }

    private List<ReplicationStatus> statuses() {
        try {
            return service().status();
        } catch (StorageException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    private Optional<Status> local(ReplicationConfig config, ReplicationStatus state) {
        return config.find(state.id())
                .flatMap(job -> inventory
                        .guest(job.guest())
                        .map(guest -> new Status(
                                ReplicationResource.Job.of(config, job),
                                self,
                                guest.type(),
                                seconds(state.lastSync()),
                                seconds(state.lastTry()),
                                seconds(state.nextSync()),
                                state.failures(),
                                state.duration().toMillis() / 1e3,
                                Optional.of(ProcessHandle.current().pid()).filter(_ -> state.running()),
                                state.error())));
    }

    private static long seconds(Optional<Instant> time) {
        return time.orElse(Instant.EPOCH).getEpochSecond();
    }
}
