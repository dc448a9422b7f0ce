package org.quorate.ha;

/**
 * Describes a node as the HA master sees it.
 *
 * @param fencing how the node is fenced so that other nodes can recover its services after a failure
 */
public record HaNode(String name, State state, Fencing fencing) {
    /** Names the mechanism that guarantees that a node runs no services. */
    public enum Fencing {
        /** A fence device in {@code ha/fence.cfg}. */
        DEVICE,
        /** The node's own watchdog, which is armed while the node has services. */
        WATCHDOG,
        /** No mechanism: an operator must confirm that the node is off. */
        NONE
    }

    /** Describes the availability of a node, in the terms of Proxmox VE's {@code ha-manager}. */
    public enum State {
        /** The node can run services. */
        ONLINE,
        /** Services are moved off the node. */
        MAINTENANCE,
        /** The node is unreachable or does not participate in HA. */
        UNKNOWN,
        /** The node is unreachable, has services and must be fenced. */
        FENCE
    }
}
