package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceProof;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.Fencing;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.IndexEntry;
import org.quorate.rest.response.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/fence}: fence devices and fencing history. Proxmox VE has no such route. */
@Component(service = FenceResource.class)
@JakartarsResource
@Path("cluster/fence")
public final class FenceResource {
    private static final String AUDIT = "Sys.Audit";

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Fencing fencing;

    /** A fence device of a node. The optional fields are the result of its last probe. */
    public record Device(
            String node,
            int level,
            String device,
            String agent,
            Optional<Long> time,
            Optional<String> power,
            Optional<String> problem)
            implements Reply {}

    /** The last fencing of a node; {@code by} is the node that performed it. */
    public record Proof(
            String node, String action, String evidence, List<String> devices, String by, String user, long time)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public FenceResource() {}

    private Fencing fencing() {
        var present = fencing;
        if (present == null) {
            throw ApiException.conflict("the fencing service is not running on this node");
        }
        return present;
    }

    /** What there is below. */
    @GET
    @Allowed(AUDIT)
    public List<IndexEntry> index() {
        return IndexEntry.of("devices", "history");
    }

    /** Lists the devices of each node in the order of use, with the last probe by this node. */
    @GET
    @Path("devices")
    @Allowed(AUDIT)
    public List<Device> devices() {
        try {
            return fencing().paths().stream().map(FenceResource::device).toList();
        } catch (FenceRefusedException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    private static Device device(FencePath path) {
        var probe = path.look();
        return new Device(
                path.node(),
                path.level(),
                path.device(),
                path.agent(),
                probe.map(result -> result.time().getEpochSecond()),
                probe.map(result -> word(result.power())),
                probe.map(FencePath.Look::problem));
    }

    /** Lists the last fencing of each node, newest first. */
    @GET
    @Path("history")
    @Allowed(AUDIT)
    public List<Proof> history() {
        return fencing().proofs().stream().map(FenceResource::proof).toList();
    }

    private static Proof proof(FenceProof proof) {
        return new Proof(
                proof.node(),
                word(proof.action()),
                word(proof.evidence()),
                proof.devices(),
                proof.by(),
                proof.user(),
                proof.time().getEpochSecond());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
