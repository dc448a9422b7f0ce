package org.quorate.launcher;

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

    /** The system property from which bundles learn of {@code --passive}. */
    static final String PASSIVE_PROPERTY = "quorate.passive";

    /** The same for {@code --proxmox}. */
    static final String PROXMOX_PROPERTY = "quorate.proxmox";

    /** The system property with corosync's state directory, which is a sibling of the database's directory. */
    static final String RING_STATE_PROPERTY = "quorate.ring.state";
}
