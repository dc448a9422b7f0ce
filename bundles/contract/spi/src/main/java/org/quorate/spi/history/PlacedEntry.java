package org.quorate.spi.history;

import org.quorate.spi.store.StoredEntry;

/**
 * An entry and where it is.
 *
 * @param path from the root, without a leading slash
 */
public record PlacedEntry(String path, StoredEntry entry) {}
