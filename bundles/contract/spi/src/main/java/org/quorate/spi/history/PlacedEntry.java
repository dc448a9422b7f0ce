package org.quorate.spi.history;

import org.quorate.spi.store.StoredEntry;

/**
 * An entry with its path.
 *
 * @param path relative to the root, without a leading slash
 */
public record PlacedEntry(String path, StoredEntry entry) {}
