package org.quorate.storage;

import java.time.Instant;

/**
 * A volume in the content of a storage.
 *
 * @param time when a file was last changed, or a block volume was created
 */
public record ListedVolume(Volume volume, Instant time) {}
