package org.quorate.ipc.corosync;

import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.ring.RingExit;
import org.quorate.node.NodeHome;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.ring.RingStatus;

/** This node, as {@code cfg} administers it. */
final class ManagedNode implements CfgSession.Node {
    private static final System.Logger LOG = System.getLogger(ManagedNode.class.getName());

    /** A reload that changes nothing may not be reported, so the wait ends without an error. */
    private static final long RELOAD_TIMEOUT_SECONDS = 3;

    private final BundleContext context;
    private final NodeHome home;
    private final ActiveConfiguration configuration;
    private final ClusterRing ring;
    private final RingControl control;
    private volatile CountDownLatch nextReload = new CountDownLatch(1);

    ManagedNode(
            BundleContext context,
            NodeHome home,
            ActiveConfiguration configuration,
            ClusterRing ring,
            RingControl control) {
        this.context = context;
        this.home = home;
        this.configuration = configuration;
        this.ring = ring;
        this.control = control;
    }

    @Override
    public RingStatus ring() {
        return ring.status();
    }

    @Override
    public ClusterConfig cluster() {
        return configuration.cluster();
    }

    @Override
    public ClusterMembers members() {
        return configuration.members();
    }

    @Override
    public boolean kill(int nodeId, String reason) {
        return control.kill(nodeId, reason);
    }

    @Override
    public void reload() throws ConfigurationException, InterruptedException {
        configuration.plan(home.configFile());
        var reloaded = nextReload;
        control.reload();
        var _ = reloaded.await(RELOAD_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Reports that this node has read its configuration again. */
    void reloaded() {
        var done = nextReload;
        nextReload = new CountDownLatch(1);
        done.countDown();
    }

    @Override
    public void stop() {
        if (RingExit.leaveIfBelowProxmox("ipc cfg: a client has asked corosync to shut down")) {
            return;
        }
        try {
            context.getBundle(0).stop();
        } catch (BundleException e) {
            LOG.log(Level.ERROR, "ipc cfg: cannot stop the node: {0}", e.getMessage());
        }
    }
}
