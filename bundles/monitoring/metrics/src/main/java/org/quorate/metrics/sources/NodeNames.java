package org.quorate.metrics.sources;

import java.util.HashMap;
import java.util.Map;
import org.quorate.config.KnownNodes;

/** The value of a node label: the configured name, or the id if the node has no unique name. */
final class NodeNames {
    private final Map<Integer, String> names = new HashMap<>();

    NodeNames(KnownNodes known) {
        for (var node : known.members().nodes()) {
            if (!names.containsValue(node.name())) {
                names.put(node.nodeId(), node.name());
            }
        }
    }

    String of(int nodeId) {
        return names.getOrDefault(nodeId, Integer.toUnsignedString(nodeId));
    }
}
