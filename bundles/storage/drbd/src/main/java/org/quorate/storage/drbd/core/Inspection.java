package org.quorate.storage.drbd.core;

import java.util.List;

/**
 * What a plan needs to know about one node.
 *
 * @param twoPrimaries whether the configuration has {@code allow-two-primaries}
 * @param users the guests, processes, mounts and devices that use the copy, described for the operator
 * @param logicalVolumes the active logical volumes on the copy, as {@code VG/LV}
 */
public record Inspection(Copy copy, boolean twoPrimaries, List<String> users, List<String> logicalVolumes) {
    /** Copies the lists. */
    public Inspection {
        users = List.copyOf(users);
        logicalVolumes = List.copyOf(logicalVolumes);
    }
}
