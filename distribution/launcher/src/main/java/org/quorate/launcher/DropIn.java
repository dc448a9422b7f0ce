package org.quorate.launcher;

import org.quorate.node.lifecycle.NodeLifecycle;

/**
 * How a node works with programs that were written for corosync and pmxcfs.
 *
 * @param ipc whether the node serves their sockets
 * @param passive whether other daemons manage HA, guests, the firewall and metrics
 * @param proxmox whether the node takes the place of pmxcfs on a Proxmox VE host
 */
public record DropIn(boolean ipc, boolean passive, boolean proxmox) {
    /** No sockets, and the node manages everything itself. */
    public static final DropIn NONE = new DropIn(false, false, false);

    /** Returns the mode for the bundles. */
    NodeLifecycle.Mode mode() {
        if (proxmox
                || Boolean.getBoolean(
                        "quorate.proxmox")) { // the JVM option selects the mode without the paths of a host
            return NodeLifecycle.Mode.PROXMOX;
        }
        return passive ? NodeLifecycle.Mode.PASSIVE : NodeLifecycle.Mode.ACTIVE;
    }
}
