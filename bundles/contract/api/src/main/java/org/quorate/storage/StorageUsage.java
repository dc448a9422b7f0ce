package org.quorate.storage;

/**
 * The size of a storage, in bytes.
 *
 * @param available the space that volumes can still use, which excludes blocks that the file system reserves
 */
public record StorageUsage(long total, long used, long available) {}
