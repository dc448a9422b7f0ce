package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.net.URLEncoder;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * The power devices that have reported a running node as off, so that their answer proves nothing. Each is a file in the cluster file
 * system, which all nodes see and which survives restarts. Thread safe.
 *
 * @param member whether the named node is in the current membership
 */
record MiswiredDevices(ClusterTree tree, Predicate<String> member) {
    static final String DIRECTORY = "ha/miswired";

    private static final System.Logger LOG = System.getLogger(FenceService.class.getName());

    /** Returns whether a device is recorded for a node. A record lapses when the connection's agent or parameters change. */
    boolean contains(String node, Step step) {
        try {
            return new String(tree.content(path(node, step)), UTF_8).strip().equals(fingerprint(step));
        } catch (TreeException _) {
            return false;
        }
    }

    /** Throws if a level has a recorded device. */
    void refuse(String node, List<Step> level) throws FenceRefusedException {
        for (var step : level) {
            if (contains(node, step)) {
                throw new FenceRefusedException(step.device() + ": " + problem(node));
            }
        }
    }

    static String problem(String node) {
        return "it reported off while " + node
                + " was running; correct its address or plug and run 'quorate fence check " + node
                + "', or verify that the node is off and run 'quorate fence ack " + node + "'";
    }

    /** Records a device that has just reported a member as off, if that member is still running afterwards. */
    void suspect(String node, Step step) throws InterruptedException {
        try {
            // A node that has just lost power is still a member. This completes only after it has answered or has left
            // the ring.
            ClusterTree.await(tree.sync());
            if (member.test(node) && !contains(node, step)) {
                tree.makeFolders(DIRECTORY);
                ClusterTree.await(tree.put(path(node, step), (fingerprint(step) + "\n").getBytes(UTF_8)));
            }
        } catch (TreeException e) {
            logFailure(node, step, e);
        }
    }

    /** Removes the record of a device that reports the node as on. */
    void clear(String node, Step step) throws InterruptedException {
        try {
            if (tree.has(path(node, step))) {
                ClusterTree.await(tree.delete(path(node, step)));
            }
        } catch (TreeException e) {
            if (tree.has(path(node, step))) { // another node may have removed it first
                logFailure(node, step, e);
            }
        }
    }

    private static void logFailure(String node, Step step, TreeException e) {
        LOG.log(
                Level.WARNING,
                "fence: cannot update {0}: {1}; run ''quorate fence check {2}'' when the cluster is quorate",
                path(node, step),
                e.getMessage(),
                node);
    }

    private static String path(String node, Step step) {
        return DIRECTORY + "/" + node + "@" + URLEncoder.encode(step.device(), UTF_8);
    }

    private static String fingerprint(Step step) {
        return UUID.nameUUIDFromBytes((step.agent() + new TreeMap<>(step.parameters())).getBytes(UTF_8))
                .toString();
    }
}
