package org.quorate.config.readdress;

import java.util.List;
import java.util.function.Consumer;

/** Moves the nodes of a running cluster to other addresses. A thread-safe service. */
public interface ClusterAddresses {
    /**
     * Returns every change and warning of a move, and changes nothing.
     *
     * @throws ReaddressException with these and every obstacle, if there is one
     */
    List<String> preview(NewAddresses wanted, boolean force) throws ReaddressException, InterruptedException;

    /**
     * Moves the nodes, or completes an interrupted move. Needs quorum, and can block for three minutes.
     *
     * @param force whether to proceed although nodes are offline
     * @param progress receives a line before each step
     * @return the changes, the warnings and the result
     * @throws InterruptedException after an unconfirmed change has been reverted
     */
    List<String> move(NewAddresses wanted, boolean force, Consumer<String> progress)
            throws ReaddressException, InterruptedException;
}
