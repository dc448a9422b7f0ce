package org.quorate.shell.command;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.node.Handovers;
import org.quorate.node.NodeProcess;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;

/** Stops and starts the parts of the node for which Proxmox VE has units. Only the drop-ins of {@code quorate-pve} call it. */
@Component(service = ProxmoxUnitCommands.class)
@GogoCommand(scope = "quorate", function = "__unit")
public final class ProxmoxUnitCommands {
    private static final System.Logger LOG = System.getLogger(ProxmoxUnitCommands.class.getName());
    private static final String MOUNT = "org.quorate.clusterfs.fuse";
    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MOUNT_POLL = Duration.ofMillis(50);

    /** The bundles that have files open in the database's directory, in the order in which they stop. */
    private static final List<String> DATABASE =
            List.of("org.quorate.clusterfs", "org.quorate.clusterfs.sqlite", "org.quorate.history");

    private final BundleContext context;
    private final BundleCommands bundles;
    private final RingOperations ring;
    private final NodeProcess process;
    private final Handovers handovers;
    private final Deque<Bundle> stopped = new ArrayDeque<>();

    @Reference(
            target = "(quorate.launcher=proxmox)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable Predicate<String> launcher;

    /** Creates the command. */
    @Activate
    public ProxmoxUnitCommands(
            BundleContext context,
            @Reference BundleCommands bundles,
            @Reference RingOperations ring,
            @Reference NodeProcess process,
            @Reference Handovers handovers) {
        this.context = context;
        this.bundles = bundles;
        this.ring = ring;
        this.process = process;
        this.handovers = handovers;
    }

    /**
     * Runs a step. Returns {@code done}, {@code failed: REASON}, or {@code restarting} if the caller must wait for the node and then check the
     * result. The caller repeats a call that returns none of these, because a restart can end the session.
     */
    @Descriptor("Runs a step of the units pve-cluster and corosync")
    @Audited
    public synchronized String __unit(
            @Descriptor("stop-files, open-files, check-files, stop-ring, start-ring or check-ring") String step) {
        var steps = launcher;
        if (steps == null) {
            return "failed: the node runs without --proxmox; run 'systemctl restart quorate'";
        }
        try {
            if (!isRestarting()) {
                run(step, steps);
            }
        } catch (CommandFailedException | IllegalStateException e) {
            if (!isRestarting()) {
                return "failed: " + e.getMessage();
            }
        }
        return isRestarting() ? "restarting" : "done";
    }

    private boolean isRestarting() {
        return NodeLifecycle.current().isRestartRequested()
                || context.getBundle(0).getState() != Bundle.ACTIVE;
    }

    private void run(String step, Predicate<String> steps) throws CommandFailedException {
        switch (step) {
            case "stop-files" -> stopFiles(steps);
            case "open-files" -> openFiles(steps);
            case "check-files" -> checkFiles();
            case "stop-ring" -> {
                bundles.stop(RingOperations.ENGINE_BUNDLE);
                LOG.log(Level.INFO, "corosync.service: this node has left the ring");
            }
            case "start-ring" -> {
                if (steps.test("check-ring")) {
                    process.startAgain();
                } else {
                    LOG.log(Level.INFO, "corosync.service: {0}", ring.start());
                }
            }
            case "check-ring" -> {
                if (steps.test("check-ring")) {
                    throw new CommandFailedException("the ring did not start; see 'journalctl -u quorate'");
                }
            }
            default -> throw new CommandFailedException("there is no step " + step);
        }
    }

    private void stopFiles(Predicate<String> steps) throws CommandFailedException {
        stop(List.of(MOUNT));
        handovers.take(MOUNT).ifPresent(mount -> mount.release().run());
        stop(DATABASE);
        stop(List.of("org.quorate.status"));
        var _ = steps.test("release");
        LOG.log(Level.INFO, "pve-cluster.service: the database is closed");
    }

    /** Opens the database again. If it was open, the mount stays, and its callers wait. */
    private void openFiles(Predicate<String> steps) throws CommandFailedException {
        LOG.log(Level.INFO, "pve-cluster.service: opening the database again");
        stop(DATABASE);
        if (steps.test("acquire")) {
            process.startAgain();
            return;
        }
        while (!stopped.isEmpty()) {
            bundles.start(Long.toString(stopped.pop().getBundleId()));
        }
        checkFiles();
    }

    /** After a restart, as in a join, the mount waits until the node has caught up, which can end after all bundles have started. */
    private void checkFiles() throws CommandFailedException {
        var mount = context.getProperty("quorate.mount");
        var lifecycle = NodeLifecycle.current();
        var timeout = lifecycle.endpoints().quorumTimeout().plus(MOUNT_TIMEOUT);
        long start = System.nanoTime();
        while (mount != null && !lifecycle.isMounted()) {
            if (isRestarting() || System.nanoTime() - start > timeout.toNanos()) {
                throw new CommandFailedException(mount + " is not mounted; see 'journalctl -u quorate'");
            }
            LockSupport.parkNanos(MOUNT_POLL.toNanos());
        }
    }

    private void stop(List<String> names) throws CommandFailedException {
        for (var name : names) {
            for (var bundle : context.getBundles()) {
                if (name.equals(bundle.getSymbolicName()) && bundle.getState() == Bundle.ACTIVE) {
                    stopped.push(bundle);
                    bundles.stop(Long.toString(bundle.getBundleId()));
                }
            }
        }
    }
}
