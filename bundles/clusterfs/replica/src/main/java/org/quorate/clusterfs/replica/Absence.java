package org.quorate.clusterfs.replica;

/**
 * What a replica knows about a node whose changes it may lack: one that is not a member, or is still merging.
 *
 * @param mayBeAhead whether the node may have a newer copy
 * @param unseen whether no member has met the node or seen it fenced since its own start
 * @param fenced whether the copy records that the node was fenced after it had left
 */
public record Absence(int nodeId, boolean mayBeAhead, boolean unseen, boolean fenced) {}
