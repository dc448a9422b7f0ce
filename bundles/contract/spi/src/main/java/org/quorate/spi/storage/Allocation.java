package org.quorate.spi.storage;

import java.util.Optional;

/**
 * A request for a new volume.
 *
 * @param guest the owner
 * @param name the caller's text, not validated; if empty, the driver chooses the guest's first free name
 * @param format the caller's text, not validated; if empty, the format that the name implies, or else the default of the storage
 * @param bytes the minimum size; positive unless the format is {@code subvol}
 */
public record Allocation(long guest, Optional<String> name, Optional<String> format, long bytes) {}
