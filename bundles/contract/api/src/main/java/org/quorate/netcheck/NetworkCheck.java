package org.quorate.netcheck;

import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Measures the network of the running cluster by exchanging additional test traffic between its members. */
@ProviderType
public interface NetworkCheck {
    /**
     * Runs a check, and blocks for the duration of the plan plus a few seconds. A cluster runs one check at a time.
     *
     * @param nodes names or ids of the nodes that participate in addition to this one; empty selects all members
     * @throws CheckException if a node is unknown or not a member, or a check is already running
     */
    CheckReport check(CheckPlan plan, Set<String> nodes) throws CheckException, InterruptedException;

    /**
     * Allows one machine that is not yet a member to run a check against this node within the next 30 seconds. That
     * machine sends first.
     *
     * @throws CheckException if too many such checks are running, or this node has no usable address
     */
    Reception receive() throws CheckException;
}
