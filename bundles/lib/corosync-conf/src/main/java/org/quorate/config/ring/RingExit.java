package org.quorate.config.ring;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.osgi.framework.BundleException;
import org.osgi.framework.FrameworkUtil;
import org.quorate.node.FatalErrors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.mode.PassiveMode;
import org.quorate.threads.Supervised;

/**
 * Handles the events on which the corosync daemon exits. Below Proxmox VE the node only leaves the ring, because the host needs its
 * files, such as root's SSH keys. The methods do not block, and can be called from any thread.
 */
public final class RingExit {
    private static final System.Logger LOG = System.getLogger(RingExit.class.getName());
    private static final String ENGINE_BUNDLE = "org.quorate.group";
    private static final AtomicBoolean LEAVING = new AtomicBoolean();

    private RingExit() {}

    /** Leaves the ring below Proxmox VE, and otherwise stops the node with the exit code. */
    public static void leaveOrStop(FatalErrors errors, String reason, int exitCode) {
        if (!leaveIfBelowProxmox(reason)) {
            errors.stopNode(reason, exitCode);
        }
    }

    /** Begins to leave the ring, as {@code ring:stop} does. Returns false, and does nothing, unless the node runs below Proxmox VE. */
    public static boolean leaveIfBelowProxmox(String reason) {
        if (PassiveMode.isBelowProxmox() && LEAVING.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("quorate-ring-exit").start(Supervised.vital(() -> Engine.leave(reason)));
        }
        return PassiveMode.isBelowProxmox();
    }

    /** A separate class, so that callers can be tested without the OSGi framework. */
    private static final class Engine {
        private Engine() {}

        static void leave(String reason) {
            LOG.log(Level.WARNING, reason);
            NodeLifecycle.current().setRingProblem(Optional.of(reason));
            var context = FrameworkUtil.getBundle(RingExit.class).getBundleContext();
            try {
                if (context == null) {
                    return; // the node is stopping
                }
                for (var bundle : context.getBundles()) {
                    if (ENGINE_BUNDLE.equals(bundle.getSymbolicName())) {
                        bundle.stop();
                    }
                }
                LOG.log(
                        Level.WARNING,
                        "this node has left the ring, and its files are read-only; to rejoin, run 'systemctl restart corosync'");
            } catch (BundleException e) {
                throw new IllegalStateException("the ring cannot be stopped", e);
            } finally {
                LEAVING.set(false);
            }
        }
    }
}
