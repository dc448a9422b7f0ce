package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import org.quorate.config.ring.RingExit;
import org.quorate.totem.service.Cfg;

/** What corosync-cfgtool at another node asks of this one. */
record CfgRequests(Consumer<String> fatal, Runnable reloading) implements Cfg.Requests {
    private static final System.Logger LOG = System.getLogger(CfgRequests.class.getName());

    @Override
    public void kill(int byNode, String reason) {
        var message = "node " + Integer.toUnsignedString(byNode) + " asked this node to shut down: " + reason;
        if (!RingExit.leaveIfBelowProxmox(message)) {
            fatal.accept(message);
        }
    }

    @Override
    public void goes(int node) {
        LOG.log(Level.INFO, "node {0} is about to leave", Integer.toUnsignedString(node));
    }

    @Override
    public void reload(int byNode) {
        LOG.log(Level.INFO, "node {0} asked all nodes to reload corosync.conf", Integer.toUnsignedString(byNode));
        reloading.run();
    }
}
