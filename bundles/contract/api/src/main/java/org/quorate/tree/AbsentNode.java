package org.quorate.tree;

/**
 * Describes a configured node that has no replica in this partition, or is still merging its changes into it. Whoever starts something automatically that could also run on that
 * node must wait while it {@link #mayBeAhead}.
 *
 * @param mayBeAhead whether the node may have a newer copy. It has none if this partition is a majority or the last survivor, or after
 *     the node was fenced or acknowledged.
 * @param unseen whether no member has met the node or seen it fenced since that member started. An operator may have forced
 *     quorum on that node in the meantime.
 * @param fenced whether the node was fenced or acknowledged after it had last used this copy
 */
public record AbsentNode(int nodeId, String name, boolean mayBeAhead, boolean unseen, boolean fenced) {}
