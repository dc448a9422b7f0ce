package org.quorate.launcher;

import java.util.Set;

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

    /** The bundles that would compete with those daemons. */
    private static final Set<String> MANAGERS = Set.of(
            "org.quorate.ha",
            "org.quorate.fence",
            "org.quorate.guest",
            "org.quorate.guest.migration",
            "org.quorate.storage.replication",
            "org.quorate.firewall",
            "org.quorate.timeseries");

    /** Returns whether the bundle with this symbolic name must stay stopped. */
    boolean suppresses(String bundle) {
        return passive && MANAGERS.contains(bundle);
    }
}
