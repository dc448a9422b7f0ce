package org.quorate.node.demand;

import java.time.Duration;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.node.lifecycle.NodeLifecycle.Phase;
import org.quorate.status.ClusterStatus;

/** The time in which a node may be a member, but has not started all its bundles. A missing service proves nothing then. */
public final class NodeStart {
    /** The status value that is 1 until a node's configured features run, and then 0. A removal would not be repeated after a partition. */
    public static final String KEY = "quorate-starting";

    private NodeStart() {}

    /** Returns whether plugins may still be missing. They start last, after the network servers. */
    public static boolean awaitsPlugins() {
        return !NodeLifecycle.current().hasReached(Phase.RUNNING);
    }

    /** Returns whether this node is starting its built-in services, or waits for its files to move to its new name. */
    public static boolean isUnderWay() {
        var lifecycle = NodeLifecycle.current();
        return !lifecycle.hasReached(Phase.STARTING_SERVERS) || lifecycle.isRenaming();
    }

    /** Returns whether a member is starting. The value of an offline node is outdated. */
    public static boolean isUnderWay(ClusterStatus status, int nodeId) {
        return status.value(nodeId, KEY)
                .filter(value -> value.length > 0 && value[0] == '1')
                .isPresent();
    }

    /** Blocks until the network servers have started too. */
    public static void awaitServers() throws InterruptedException {
        NodeLifecycle.current().await(Phase.RUNNING);
    }

    /** Returns true when the services have started, or false after the timeout. Does not wait for a rename. */
    public static boolean await(Duration timeout) throws InterruptedException {
        return NodeLifecycle.current().await(Phase.STARTING_SERVERS, timeout);
    }

    /** Blocks while this node is starting. */
    public static void await() throws InterruptedException {
        var lifecycle = NodeLifecycle.current();
        lifecycle.await(Phase.STARTING_SERVERS);
        lifecycle.awaitRenamed();
    }
}
