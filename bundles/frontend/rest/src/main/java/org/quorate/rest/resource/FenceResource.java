package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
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
import org.quorate.rest.response.Refused;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/fence}: the devices that switch nodes, and what they did. Not in the original. */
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

    /** Made by the component runtime. */
    @Activate
    public FenceResource() {}

    private Fencing fencing() {
        var present = fencing;
        if (present == null) {
            throw Refused.conflict("there is no fencing in this node");
        }
        return present;
    }

    /** What there is below. */
    @GET
    @Allowed(AUDIT)
    public List<Map<String, String>> index() {
        return List.of(Map.of("name", "devices"), Map.of("name", "history"));
    }

    /** Of each node in the order in which they are tried, with what they said last to the node that is asked. */
    @GET
    @Path("devices")
    @Allowed(AUDIT)
    public List<Map<String, Object>> devices() {
        try {
            return fencing().paths().stream().map(FenceResource::device).toList();
        } catch (FenceRefusedException e) {
            throw Refused.conflict(e.getMessage());
        }
    }

    private static Map<String, Object> device(FencePath path) {
        var device = new TreeMap<String, Object>(
                Map.of("node", path.node(), "level", path.level(), "device", path.device(), "agent", path.agent()));
        path.look().ifPresent(look -> {
            device.put("time", look.time().getEpochSecond());
            device.put("power", word(look.power()));
            device.put("problem", look.problem());
        });
        return device;
    }

    /** How each node was fenced last, the newest first. */
    @GET
    @Path("history")
    @Allowed(AUDIT)
    public List<Map<String, Object>> history() {
        return fencing().proofs().stream().map(FenceResource::proof).toList();
    }

    private static Map<String, Object> proof(FenceProof proof) {
        return Map.of(
                "node", proof.node(),
                "action", word(proof.action()),
                "evidence", word(proof.evidence()),
                "devices", proof.devices(),
                "by", proof.by(),
                "user", proof.user(),
                "time", proof.time().getEpochSecond());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
