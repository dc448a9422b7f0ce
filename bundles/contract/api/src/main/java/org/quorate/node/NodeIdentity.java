package org.quorate.node;

/**
 * Identifies this node. Registered as a service only when the identity is known. Neither value changes while the node
 * runs.
 *
 * @param nodeId unsigned; 0 if the node is not in a cluster
 * @param name the node name up to its first dot, as used in the cluster file system
 */
public record NodeIdentity(int nodeId, String name) {
    /** Accepts a name with or without a domain. */
    public NodeIdentity {
        int dot = name.indexOf('.');
        name = dot < 0 ? name : name.substring(0, dot);
    }
}
