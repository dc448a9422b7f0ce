package org.quorate.storage.driver;

import java.util.Optional;
import org.quorate.pve.formats.Values;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;

/** Reads and validates the keys of a storage. */
final class Keys {
    private Keys() {}

    static Optional<String> optional(StorageSettings storage, String key, String pattern, String rule)
            throws StorageException {
        var value = Optional.ofNullable(storage.keys().get(key));
        if (value.isPresent() && !value.get().matches(pattern)) {
            throw new StorageException(key + " must be " + rule + "; correct storage.cfg");
        }
        return value;
    }

    static String required(StorageSettings storage, String key, String pattern, String rule) throws StorageException {
        return optional(storage, key, pattern, rule)
                .orElseThrow(() -> new StorageException(key + " is missing; correct storage.cfg"));
    }

    static boolean flag(StorageSettings storage, String key, boolean byDefault) throws StorageException {
        var value = storage.keys().get(key);
        return value == null
                ? byDefault
                : Values.bool(value)
                        .orElseThrow(() -> new StorageException(key + " must be 0 or 1; correct storage.cfg"));
    }
}
