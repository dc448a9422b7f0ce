package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeRelease;

/** {@code /cluster/versions}: the version that each node is running. Proxmox VE has no such route. */
@Component(service = VersionsResource.class)
@JakartarsResource
@Path("cluster/versions")
public final class VersionsResource {
    private final ClusterStatus status;

    /** One node. An online node without a version runs Quorate 0.1.0 or pmxcfs. */
    public record NodeVersion(String node, long nodeid, boolean online, Optional<String> version) implements Reply {}

    /** Creates the resource. */
    @Activate
    public VersionsResource(@Reference ClusterStatus status) {
        this.status = status;
    }

    /** Returns the version of each node. */
    @GET
    @Allowed("Sys.Audit")
    public List<NodeVersion> versions() {
        return NodeRelease.of(status).stream()
                .map(node -> new NodeVersion(
                        node.name(), Integer.toUnsignedLong(node.nodeId()), node.online(), node.version()))
                .toList();
    }
}
