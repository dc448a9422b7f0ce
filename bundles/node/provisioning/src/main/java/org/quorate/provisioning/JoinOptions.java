package org.quorate.provisioning;

/**
 * Further options of a {@link JoinRequest}.
 *
 * @param keepGuests whether the node brings its guests, storages and pools into the cluster
 * @param dryRun whether only the checks run
 */
public record JoinOptions(boolean keepGuests, boolean dryRun) {
    /** A join without guests. */
    public static final JoinOptions NONE = new JoinOptions(false, false);
}
