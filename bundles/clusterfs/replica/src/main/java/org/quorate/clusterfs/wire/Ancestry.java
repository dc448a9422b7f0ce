package org.quorate.clusterfs.wire;

import java.util.Set;

/**
 * What a member knows about the origin of its copy, for the choice of the leader.
 *
 * @param digest of its entries, in hexadecimal digits; unlike a summary, it does not cover the version
 * @param baseDigest the same of the tree where its unconfirmed changes begin; equal to {@code digest} if it has none
 * @param baseVersion the version of that tree
 * @param newcomer whether it has never been in a confirmed majority, and can merge all changes since its base
 * @param clustered whether its copy is known to come from a cluster, not from a standalone node
 * @param foreign whether its copy comes from another cluster
 * @param met nodes with which a newcomer has been synchronized
 * @param companions nodes that applied some of its unconfirmed changes
 */
public record Ancestry(
        String digest,
        String baseDigest,
        long baseVersion,
        boolean newcomer,
        boolean clustered,
        boolean foreign,
        Set<Integer> met,
        Set<Integer> companions) {
    /** Keeps copies of the sets. */
    public Ancestry {
        met = Set.copyOf(met);
        companions = Set.copyOf(companions);
    }
}
