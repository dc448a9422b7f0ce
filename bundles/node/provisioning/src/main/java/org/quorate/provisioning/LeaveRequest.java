package org.quorate.provisioning;

import java.util.Optional;

/**
 * Removes the local node from its cluster and makes it standalone.
 *
 * @param name the node name; needed only if the configuration does not identify the node
 * @param force whether to leave although the cluster is unreachable
 * @param keepGuests whether to leave although the node owns guests
 * @param dryRun whether to run only the checks
 */
public record LeaveRequest(Optional<String> name, boolean force, boolean keepGuests, boolean dryRun)
        implements Request {}
