package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/config/qdevice}: the arbiter, in the words of {@code corosync-qdevice-tool -s}. */
@Component(service = DeviceResource.class)
@JakartarsResource
@Path("cluster/config/qdevice")
public final class DeviceResource {
    private final Entry entry;
    private final Quorum quorum;

    /** Shows that of this node's cluster. */
    @Activate
    public DeviceResource(@Reference Entry entry, @Reference Quorum quorum) {
        this.entry = entry;
        this.quorum = quorum;
    }

    /** Empty if there is none. */
    @GET
    @Allowed("Sys.Audit")
    public Map<String, Object> quorumDevice() {
        return entry.cluster()
                .flatMap(cluster -> cluster.quorum().device())
                .flatMap(QuorumOptions.Device::net)
                .map(net -> described(net, hears(quorum.status())))
                .orElse(Map.of());
    }

    /** Whether this node does. */
    private static boolean hears(QuorumStatus status) {
        return status.device()
                .map(device -> device.seen().get(status.localNodeId()))
                .filter(seen -> seen.startsWith("A"))
                .isPresent();
    }

    static Map<String, Object> described(QuorumOptions.Net net, boolean connected) {
        return Map.of(
                "Model",
                "Net",
                "QNetd host",
                net.host() + ":" + net.port(),
                "Algorithm",
                net.algorithm().equals("ffsplit") ? "Fifty-Fifty split" : "LMS",
                "Tie-breaker",
                "Node with " + tieBreaker(net.tieBreaker()),
                "State",
                connected ? "Connected" : "Disconnected");
    }

    private static String tieBreaker(String node) {
        return Optional.of(node)
                .filter(text -> Character.isDigit(text.charAt(0)))
                .map(id -> "node ID " + id)
                .orElse(node + " node ID");
    }
}
