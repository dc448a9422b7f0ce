package org.quorate.cli.migrate;

import java.util.List;

/**
 * The state of a systemd unit.
 *
 * @param id the unit's real name, which differs from {@code name} if that is an alias
 * @param dependents the units that systemd stops together with this one
 */
record Unit(String name, String id, String loadState, boolean active, boolean enabled, List<String> dependents) {
    static final String QUORATE = "quorate.service";
    static final String COROSYNC = "corosync.service";
    static final String PMXCFS = "pve-cluster.service";
    static final String QDEVICE = "corosync-qdevice.service";
    static final List<String> HA = List.of("pve-ha-lrm.service", "pve-ha-crm.service");

    /** The units that Quorate replaces or that cannot work without those, in the order in which they are stopped. */
    static final List<String> ORIGINALS = List.of(
            HA.getFirst(),
            HA.getLast(),
            "pvescheduler.service",
            "pvestatd.service",
            "pveproxy.service",
            "pvedaemon.service",
            PMXCFS,
            QDEVICE,
            COROSYNC);

    /** Returns whether the name stands for another unit, as those of the package {@code quorate-compat} do. */
    boolean isAlias() {
        return !id.equals(name);
    }

    boolean isMissing() {
        return loadState.equals("not-found");
    }

    boolean isMasked() {
        return loadState.equals("masked");
    }

    /** Returns whether a unit of this name exists and can be started. */
    boolean isLoaded() {
        return !isAlias() && loadState.equals("loaded");
    }
}
