package org.quorate.integration.nodes;

import org.quorate.integration.corosync.Command;

/** The DRBD resource {@code r0} on the nodes 1 and 2. At first both are connected and primary. */
interface DrbdPair {
    /** Runs {@code drbdadm} or {@code drbdsetup} on a node. Spaces separate the arguments. */
    Command.Answer run(int node, String command);

    /** Restores or cuts the replication link. */
    void link(boolean up);

    /** Starts a process that looks like a VM's, and holds {@code /dev/drbd0} open. One per node. */
    void startGuest(int node, int id) throws Exception;

    /** Ends the process of {@link #startGuest}. */
    void stopGuest(int node) throws Exception;
}
