package org.quorate.status;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.osgi.annotation.versioning.ProviderType;

/** This node's view of the status values that all nodes publish. */
@ProviderType
public interface ClusterStatus {
    /** Maximum length of a key, in UTF-8 bytes. */
    int MAX_KEY_BYTES = 255;

    /** Maximum size of a value, in bytes. */
    int MAX_VALUE_BYTES = 32 * 1024;

    /**
     * Key of a node's capacity, a JSON object with {@code maxcpu}, {@code maxmem} and {@code maxdisk}. Unlike
     * measurements, this value is kept when the node goes offline.
     */
    String MAXIMA = "maxima";

    /**
     * Publishes a value of this node; an empty value removes the key. Keys of the form {@code rrd/NAME} are
     * measurements, and {@code nodeip} is this node's management address.
     *
     * @throws IllegalArgumentException if the key is empty, too long or contains a NUL, or the value is too large
     */
    void put(String key, byte[] value);

    /** Returns a node's value; empty if the node has not published it. */
    Optional<byte[]> value(int nodeId, String key);

    /** Returns the configured nodes in ascending order of ID, and any other node in the status group. */
    List<NodeValues> nodes();

    /** Returns the measurements of the last five minutes, by name. */
    SortedMap<String, String> measurements();

    /** Returns one of the {@link #measurements}, without copying the others. */
    default Optional<String> measurement(String name) {
        return Optional.ofNullable(measurements().get(name));
    }

    /** Returns a description of this node's synchronization with the status group. */
    String phase();

    /** Returns a counter that increases with each change of the membership, the node addresses or the configuration. */
    int version();
}
