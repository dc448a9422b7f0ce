package org.quorate.quorum.qnetd.command;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.QuorumOptions;
import org.quorate.node.demand.Demands;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;

/** {@code /cluster/config/qdevice}: the QDevice, in the terms of {@code corosync-qdevice-tool -s}. */
@Component
public final class QdeviceOperations implements OperationProvider {
    private final Demands demands;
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

    /** Creates the operations. */
    @Activate
    public QdeviceOperations(@Reference Demands demands, @Reference Quorum quorum) {
        this.demands = demands;
        this.quorum = quorum;
    }

    @Operation("Show the configuration and state of the QDevice.")
    @Route("GET /cluster/config/qdevice")
    @Command("quorum device")
    @Allowed("Sys.Audit")
    public Status quorumDevice() {
        return new Status(demands.find(ActiveConfiguration.class)
                .map(ActiveConfiguration::cluster)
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
