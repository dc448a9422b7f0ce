package __package__.cluster;

import __package__.api.Appliance;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.peer.Peers;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;

/** Provides {@code quorate __word__ state NODE}. */
@Component
public final class StateCommand implements OperationProvider {
    private final Appliance appliance;
    private final NodeIdentity self;
    private final Peers peers;

    @Activate
    public StateCommand(@Reference Appliance appliance, @Reference NodeIdentity self, @Reference Peers peers) {
        this.appliance = appliance;
        this.self = self;
        this.peers = peers;
    }

    @Operation("Show the state that the appliance reports to a node.")
    @Command("__word__ state {node}")
    @ReadOnly
    public String state(@Field("name of the node") String node) throws CommandFailedException, InterruptedException {
        if (node.equals(self.name())) {
            return appliance.state();
        }
        try (var connection = peers.connect(node, StateService.SERVICE, true, Optional.empty())) {
            return new DataInputStream(connection.input()).readUTF();
        } catch (IOException e) {
            throw new CommandFailedException("cannot ask " + node + ": " + e.getMessage());
        }
    }
}
