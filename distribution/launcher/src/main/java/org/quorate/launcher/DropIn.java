package org.quorate.launcher;

/**
 * How a node works with programs that were written for corosync and pmxcfs.
 *
 * @param ipc whether the node serves their sockets
 * @param passive whether other daemons manage HA, guests, the firewall and metrics
 */
public record DropIn(boolean ipc, boolean passive) {
    /** No sockets, and the node manages everything itself. */
    public static final DropIn NONE = new DropIn(false, false);

    /** The system property from which bundles learn of {@code --passive}. */
    static final String PASSIVE_PROPERTY = "quorate.passive";
}
