package org.quorate.spi.storage;

import java.util.List;
import java.util.Map;

/**
 * One section of {@code storage.cfg}.
 *
 * @param keys the keys as written, and the secret options; a driver must validate those that it uses
 * @param content the allowed content types, with the default of the type applied
 * @param shared whether all nodes see the same data
 */
public record StorageSettings(String id, String type, Map<String, String> keys, List<String> content, boolean shared) {
    /** Copies the collections. */
    public StorageSettings {
        keys = Map.copyOf(keys);
        content = List.copyOf(content);
    }

    /** Omits the values of the keys, which may be secret. */
    @Override
    public String toString() {
        return type + ": " + id + " " + keys.keySet();
    }
}
