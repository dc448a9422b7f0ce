package org.quorate.status;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values that one node has published.
 *
 * @param nodeId unsigned node ID
 * @param name node name, up to the first dot
 * @param online whether the node is currently in the status group
 * @param address the address that the node published
 * @param versions version of each value by key; starts at 0 and increases with each update
 */
public record NodeValues(
        int nodeId, String name, boolean online, Optional<String> address, SortedMap<String, Integer> versions) {
    /** Copies the versions. */
    public NodeValues {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
    }
}
