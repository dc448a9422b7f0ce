package org.quorate.guest.qemu;

/**
 * What the target of a live migration must share with the source, in addition to the configuration.
 *
 * @param machine the versioned machine type, such as {@code pc-i440fx-7.2}
 */
public record Hardware(String machine, Accelerator accelerator) {}
