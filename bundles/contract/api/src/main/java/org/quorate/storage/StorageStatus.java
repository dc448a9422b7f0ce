package org.quorate.storage;

import java.util.Optional;

/**
 * The state of a storage on this node. An enabled storage with neither usage nor a problem has not been mounted or created yet, or has
 * no driver.
 *
 * @param enabled whether {@code disable} and {@code nodes} allow the storage on this node
 * @param usage present if the storage is active
 * @param problem why the storage cannot be used, and the remedy
 */
public record StorageStatus(
        String id, String type, boolean enabled, Optional<StorageUsage> usage, Optional<String> problem) {}
