package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/config/qdevice}: the QDevice, in the terms of {@code corosync-qdevice-tool -s}. */
@Component(service = DeviceResource.class)
@JakartarsResource
@Path("cluster/config/qdevice")
public final class DeviceResource {
    private final Entry entry;
    private final Quorum quorum;

    /** An empty object if no QDevice is configured. */
    public record Status(@Inline Optional<Connection> connection) implements Reply {}

    /** The connection to the QNetd server. */
    public record Connection(
            @JsonName("Model") String model,
            @JsonName("QNetd host") String host,
            @JsonName("Algorithm") String algorithm,
            @JsonName("Tie-breaker") String tieBreaker,
            @JsonName("State") String state)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public DeviceResource(@Reference Entry entry, @Reference Quorum quorum) {
        this.entry = entry;
        this.quorum = quorum;
    }

    /** Returns the configuration and state of the QDevice. */
    @GET
    @Allowed("Sys.Audit")
    public Status quorumDevice() {
        return new Status(entry.cluster()
                .flatMap(cluster -> cluster.quorum().device())
                .flatMap(QuorumOptions.Device::net)
                .map(net -> described(net, isConnected(quorum.status()))));
    }

    private static boolean isConnected(QuorumStatus status) {
        return status.device()
                .map(device -> device.seen().get(status.localNodeId()))
                .filter(seen -> seen.startsWith("A"))
                .isPresent();
    }

    static Connection described(QuorumOptions.Net net, boolean connected) {
        return new Connection(
                "Net",
                net.host() + ":" + net.port(),
                net.algorithm().equals("ffsplit") ? "Fifty-Fifty split" : "LMS",
                "Node with " + tieBreaker(net.tieBreaker()),
                connected ? "Connected" : "Disconnected");
    }

    private static String tieBreaker(String node) {
        return Optional.of(node)
                .filter(text -> Character.isDigit(text.charAt(0)))
                .map(id -> "node ID " + id)
                .orElse(node + " node ID");
    }
}
