package org.quorate.spi.guest;

/**
 * A disk whose failed request has halted a guest. The guest repeats the request when it continues.
 *
 * @param key the disk's setting, such as {@code scsi0}
 * @param full whether the request failed for lack of space
 */
public record BlockedDisk(String key, boolean full) {}
