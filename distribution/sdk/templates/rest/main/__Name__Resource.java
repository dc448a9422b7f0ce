package __package__;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.rest.Allowed;

/** Serves {@code /api2/json/__name__}. */
@Component(service = __Name__Resource.class)
@JakartarsResource
@Path("__name__")
public final class __Name__Resource {
    /**
     * The response. The node writes a record as a JSON object.
     *
     * @param spareVotes how many votes the partition can lose and stay quorate
     */
    public record Margin(boolean quorate, int spareVotes, List<String> members) {}

    private final Quorum quorum;

    @Activate
    public __Name__Resource(@Reference Quorum quorum) {
        this.quorum = quorum;
    }

    @GET
    @Allowed(value = "Sys.Audit", path = "/")
    public Margin margin() {
        var status = quorum.status();
        return new Margin(
                status.quorate(),
                Math.max(0, status.totalVotes() - status.quorum()),
                status.nodes().stream().map(QuorumStatus.Node::name).toList());
    }
}
