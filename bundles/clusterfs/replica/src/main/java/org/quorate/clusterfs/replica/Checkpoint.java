package org.quorate.clusterfs.replica;

/**
 * A position in the sequence of changes that a replica has passed to its host.
 *
 * @param serial increases with each checkpoint
 * @param version of the copy at this position
 * @param merging whether the lineage at this position has a pending merge
 */
public record Checkpoint(long serial, long version, boolean merging) {}
