package org.quorate.inventory;

/**
 * A configured node.
 *
 * @param nodeId the unsigned node ID; 0 on a standalone node
 * @param name the node name
 * @param address its management address, or that of its first link until it has published one; empty if it has none
 * @param local whether it is this node
 * @param online whether it is in the current membership
 */
public record ClusterNode(int nodeId, String name, String address, boolean local, boolean online) {}
