package org.quorate.shell.command;

import java.util.List;
import java.util.Optional;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ConfigurationException;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeProcess;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.PassiveMode;
import org.quorate.operations.QuorumWarning;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.shell.result.LinkRow;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;

/** Shows the ring, and leaves and rejoins it while the rest of the node keeps running. The unit {@code corosync} calls these commands. */
@Component(service = {OperationProvider.class, RingOperations.class})
public final class RingOperations implements OperationProvider {
    static final String ENGINE_BUNDLE = "org.quorate.group";
    private static final String STANDALONE = "this node is not in a cluster, so it has no ring";

    private final BundleCommands bundles;
    private final NodeProcess process;
    private final String engine;
    private final Services services;

    /** Creates the commands. */
    @Activate
    public RingOperations(BundleContext context, @Reference BundleCommands bundles, @Reference NodeProcess process) {
        this.services = new Services(context);
        this.bundles = bundles;
        this.process = process;
        this.engine = String.valueOf(context.getProperty("quorate.engine"));
    }

    @Operation("Show the ring: id, phase, members, transport and counters.")
    @Command("ring status")
    @ReadOnly
    public RingStatus status() throws CommandFailedException {
        return ring().status();
    }

    @Operation("List the links to all nodes.")
    @Command("ring links")
    @ReadOnly
    public List<LinkRow> links() throws CommandFailedException {
        var service = ring();
        var failures = service.authenticationFailures();
        return LinkRow.of(service.status(), service.linkProblems()).stream()
                .map(row -> row.with(failures))
                .toList();
    }

    private ClusterRing ring() throws CommandFailedException {
        return services.find(ClusterRing.class)
                .orElseThrow(
                        () -> new CommandFailedException(
                                "the ring service is not available on this node; if it was stopped, run"
                                        + " 'systemctl restart corosync' or 'quorate ring start'; otherwise check 'quorate bundle list' and the node's log"));
    }

    @Operation("Leave the ring until 'quorate ring start' or the next restart of the node; files become read-only.")
    @Command("ring stop")
    public String stop(OperationContext context, @Field(QuorumWarning.YES) @Alias("y") boolean yes)
            throws CommandFailedException {
        if (isStandalone()) {
            return STANDALONE;
        }
        QuorumGuard.checkStop(context, services, yes);
        bundles.stop(ENGINE_BUNDLE);
        return "this node has left the ring; if it runs HA services, it is fenced unless it returns within the fence delay";
    }

    @Operation("Read corosync.conf and rejoin the ring; restart the node if a change in the file needs that.")
    @Command("ring start")
    public String start() throws CommandFailedException {
        if (isStandalone()) {
            return STANDALONE;
        }
        if (services.find(ClusterRing.class).isPresent()) {
            return "the ring is already running";
        }
        try {
            if (engine.equals(PassiveMode.NO_ENGINE)
                    || !services.require(ActiveConfiguration.class, "configuration")
                            .reloadWithoutRestart()) {
                process.startAgain();
                return "the node restarts to apply corosync.conf";
            }
        } catch (ConfigurationException e) {
            throw new CommandFailedException(
                    e.getMessage() + "\nthe ring stays stopped; correct the file and start it again");
        }
        NodeLifecycle.current().setRingProblem(Optional.empty());
        bundles.start(ENGINE_BUNDLE);
        return "this node is joining the ring";
    }

    private boolean isStandalone() throws CommandFailedException {
        if (engine.equals("corosync")) {
            throw new CommandFailedException("the corosync daemon runs this node's ring; stop or start that daemon");
        }
        return engine.equals(NodeHome.LOCAL);
    }
}
