package org.quorate.shell.command;

import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ConfigurationException;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeProcess;
import org.quorate.node.mode.PassiveMode;
import org.quorate.operations.QuorumWarning;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** Leaves and rejoins the ring while the rest of the node keeps running. The unit {@code corosync} calls these commands. */
@Component(service = RingLifecycleCommands.class)
@GogoCommand(
        scope = "ring",
        function = {"start", "stop"})
public final class RingLifecycleCommands {
    static final String ENGINE_BUNDLE = "org.quorate.group";
    private static final String STANDALONE = "this node is not in a cluster, so it has no ring";

    private final BundleCommands bundles;
    private final NodeProcess process;
    private final String engine;
    private final Services services;

    /** Creates the commands. */
    @Activate
    public RingLifecycleCommands(
            BundleContext context, @Reference BundleCommands bundles, @Reference NodeProcess process) {
        this.services = new Services(context);
        this.bundles = bundles;
        this.process = process;
        this.engine = String.valueOf(context.getProperty("quorate.engine"));
    }

    /** Leaves the ring. The node loses quorum, so its files become read-only. */
    @Descriptor("Leaves the ring until ring:start or the next restart of the node; files stay readable")
    @Audited
    public String stop(
            CommandSession session,
            @Descriptor(QuorumWarning.YES)
                    @Parameter(
                            names = {"-y", "--yes"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean yes)
            throws CommandFailedException {
        if (isStandalone()) {
            return STANDALONE;
        }
        QuorumGuard.check(session, services.find(QuorumAdvisor.class).orElse(null), yes, QuorumAdvisor::ofStopping);
        bundles.stop(ENGINE_BUNDLE);
        return "this node has left the ring; if it runs HA services, it is fenced unless it returns within the fence delay";
    }

    /** Reads corosync.conf again, as a starting corosync does, and joins the ring. */
    @Descriptor("Reads corosync.conf and rejoins the ring; restarts the node if a change in the file needs that")
    @Audited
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
        System.clearProperty(PassiveMode.RING_PROBLEM);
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
