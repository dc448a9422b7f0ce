package org.quorate.rest.storage;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.storage.Drbd;
import org.quorate.storage.DrbdStatus;

/** {@code /cluster/drbd}: the DRBD resources of all nodes. */
@Component(service = DrbdResource.class)
@JakartarsResource
@Path("cluster/drbd")
public final class DrbdResource {

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public DrbdResource(@Reference Demands demands) {
        this.demands = demands;
    }

    /** The resources, and one error for each node whose resources cannot be read. */
    public record DrbdReport(List<DrbdState> resources, List<String> errors) implements Reply {}

    /** See {@link DrbdStatus.Resource}. */
    public record DrbdState(String name, String state, String problem, String remedy, List<DrbdCopy> copies)
            implements Reply {}

    /** See {@link DrbdStatus.NodeCopy}. */
    public record DrbdCopy(String node, String role, String connection, String disk, String replication)
            implements Reply {}

    /** Returns the state of each resource on each online node. */
    @GET
    @Allowed("Sys.Audit")
    public DrbdReport status() {
        var status =
                FeatureServices.of(demands, Drbd.class, Subsystem.DRBD).get().status();
        return new DrbdReport(
                status.resources().stream().map(DrbdResource::state).toList(), status.errors());
    }

    private static DrbdState state(DrbdStatus.Resource resource) {
        return new DrbdState(
                resource.name(),
                resource.state(),
                resource.problem(),
                resource.remedy(),
                resource.copies().stream()
                        .map(copy -> new DrbdCopy(
                                copy.node(), copy.role(), copy.connection(), copy.disk(), copy.replication()))
                        .toList());
    }
}
