package org.quorate.node.demand;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;

/** The features that each node has enabled. */
public final class NodeFeatures {
    /** The status value with their names, separated by commas. Releases before 0.3.0 have none. */
    public static final String KEY = "quorate-features";

    /** The framework property with the names of all features of the distribution. */
    public static final String KNOWN = "quorate.features.known";

    /** A service that is called after features of this node were enabled or disabled. */
    public interface Listener {
        /** Must not block. */
        void featuresChanged();
    }

    private NodeFeatures() {}

    /** Returns the message with which every front end reports that a feature is not running on this node. */
    public static String absence(String feature) {
        var subject = "the feature " + feature + " is not running on this node; ";
        var node = NodeLifecycle.current();
        if (!node.features().contains(feature)) {
            return subject
                    + node.omissions()
                            .obstacles()
                            .getOrDefault(feature, "run 'quorate feature enable " + feature + "'");
        }
        return NodeStart.awaitsPlugins()
                ? subject + "try again when the node has started"
                : "a service of the feature " + feature
                        + " is not running on this node; see 'quorate bundle list' and 'quorate bundle diag'";
    }

    /** Returns the names of the online nodes that run without a feature. */
    public static Set<String> membersWithout(ClusterStatus status, String feature) {
        return status.nodes().stream()
                .filter(node -> node.online() && lacks(status, node.nodeId(), feature))
                .map(NodeValues::name)
                .collect(Collectors.toSet());
    }

    /** Returns whether a node has announced that it runs without a feature. The value of an offline node is outdated. */
    public static boolean lacks(ClusterStatus status, int nodeId, String feature) {
        return status.value(nodeId, KEY)
                .map(value -> List.of(new String(value, StandardCharsets.UTF_8).split(",", -1)))
                .filter(names -> !names.contains(feature))
                .isPresent();
    }
}
