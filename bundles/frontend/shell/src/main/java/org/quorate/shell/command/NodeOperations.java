package org.quorate.shell.command;

import java.util.List;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.Quorum;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.shell.result.NodeState;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;
import org.quorate.support.MountTable;
import org.quorate.tree.ClusterTree;

/** The node as a whole. */
@Component
public final class NodeOperations implements OperationProvider {
    /** Framework property: the node has no cluster, and goes on with one as soon as it has its files. */
    private static final String ALONE = "quorate.alone";

    private final NodeHome home;
    private final Services services;

    /** Of the node it runs in. */
    @Activate
    public NodeOperations(BundleContext context, @Reference NodeHome home) {
        this.services = new Services(context);
        this.home = home;
    }

    @Operation("Show the state of this node as key=value lines, for scripts.")
    @Command("node state")
    @ReadOnly
    public NodeState state() {
        var ring = services.find(ClusterRing.class).map(ClusterRing::status);
        return new NodeState(
                services.find(NodeIdentity.class).map(NodeIdentity::name).orElse(""),
                Boolean.parseBoolean(services.context().getProperty(ALONE)),
                ProcessHandle.current().pid(),
                ring.map(status -> status.ring().toString()).orElse("none"),
                ring.map(status -> status.phase().name()).orElse("none"),
                ring.map(RingStatus::members).orElse(List.of()),
                services.find(Quorum.class)
                        .map(quorum -> quorum.status().quorate())
                        .orElse(false),
                // The services outlive a restart command by seconds, and must not pass for those of the next start.
                services.find(ClusterTree.class)
                        .filter(_ -> services.context().getBundle(0).getState() != Bundle.STOPPING)
                        .map(tree -> tree.status().phase())
                        .orElse("none"),
                home.mount(),
                home.mount().filter(MountTable.OWN::hasQuorateAt).isPresent());
    }

    @Operation("Stop this node.\nThe command returns before the orderly shutdown has ended.")
    @Command("node stop")
    public void stop(OperationContext context, @Field(QuorumWarning.YES) @Alias("y") boolean yes)
            throws CommandFailedException {
        QuorumGuard.checkStop(context, services, yes);
        try {
            services.context().getBundle(0).stop(); // only begins to stop
        } catch (BundleException e) {
            throw new CommandFailedException("cannot stop the node: " + e.getMessage());
        }
    }

    @Operation(
            "Restart this node with the current files in its home directory.\nThe process and its options stay. The command returns first; 'quorate wait-quorate' waits for the new start.")
    @Command("node restart")
    public void restart(OperationContext context, @Field(QuorumWarning.YES) @Alias("y") boolean yes)
            throws CommandFailedException {
        QuorumGuard.checkStop(context, services, yes);
        services.require(NodeProcess.class, "launcher").startAgain();
    }
}
