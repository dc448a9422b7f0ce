package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.quorum.Quorum;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/quorate}: lets users without {@code Sys.Audit} learn why their changes fail. Proxmox VE has no such route. */
@Component(service = QuorateResource.class)
@JakartarsResource
@Path("cluster/quorate")
public final class QuorateResource {
    private final Quorum quorum;

    /** The votes that are present and required. */
    public record Tally(boolean quorate, int present, int required) implements Reply {}

    /** Creates the resource. */
    @Activate
    public QuorateResource(@Reference Quorum quorum) {
        this.quorum = quorum;
    }

    /** Returns whether this node's partition is quorate. */
    @GET
    @Allowed(Allowed.USERS)
    public Tally tally() {
        var status = quorum.status();
        return new Tally(status.quorate(), status.totalVotes(), status.quorum());
    }
}
