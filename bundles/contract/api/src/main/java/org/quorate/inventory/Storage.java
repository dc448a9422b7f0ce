package org.quorate.inventory;

import java.util.Map;

/**
 * An enabled storage on one node.
 *
 * @param name the storage ID
 * @param node the node name
 * @param type the storage type, such as {@code dir} or {@code nfs}
 * @param content the content types, sorted and separated by commas
 * @param shared whether all nodes see the same data
 * @param available whether the node is online and has recently measured the storage
 * @param metrics its size and usage in bytes
 */
public record Storage(
        String name,
        String node,
        String type,
        String content,
        boolean shared,
        boolean available,
        Map<String, Object> metrics) {
    /** Copies the metrics. */
    public Storage {
        metrics = Map.copyOf(metrics);
    }
}
