package org.quorate.ha.manager;

/**
 * Whether one node has what a guest needs to start, such as its storage.
 *
 * @param obstacle what the node lacks; empty if nothing
 * @param seeksNode whether the guest has waited on this node for so long that it should move to one without an obstacle
 */
public record Readiness(String obstacle, boolean seeksNode) {
    /** Of a node that lacks nothing. */
    public static final Readiness READY = new Readiness("", false);

    /** Returns whether the node lacks nothing. */
    public boolean isReady() {
        return obstacle.isEmpty();
    }
}
