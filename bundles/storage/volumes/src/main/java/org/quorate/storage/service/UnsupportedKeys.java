package org.quorate.storage.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.storage.driver.FileDriver;

/** Finds keys of Proxmox VE that the built-in drivers do not implement. The storage still works, so they are not refused. */
final class UnsupportedKeys {
    private static final String UNTHROTTLED = "volumes are zeroed at full speed";

    /** What happens instead, by key. */
    private static final Map<String, String> CONSEQUENCES = Map.of(
            "base", "the base volume is not activated, so the volume group must already be visible",
            "bwlimit", "transfers are limited only by the bwlimit of datacenter.cfg or of the request",
            "krbd", "the built-in driver maps no kernel devices, and QEMU connects to Ceph itself",
            "preallocation", "new images are sparse",
            "saferemove-stepsize", UNTHROTTLED,
            "saferemove_throughput", UNTHROTTLED,
            "snapshot-as-volume-chain", "no volume chains are created");

    private UnsupportedKeys() {}

    /** Returns a warning for each such key that is not switched off, in the storage that a node uses. */
    static List<Finding> find(StorageConfig config, String node) {
        var findings = new ArrayList<Finding>();
        for (var storage : config.storages()) {
            if (!storage.isOn(node)
                    || !(FileDriver.TYPES.contains(storage.type())
                            || storage.type().matches("lvm|lvmthin|rbd"))) {
                continue;
            }
            new TreeMap<>(storage.section().properties()).forEach((key, value) -> {
                if (CONSEQUENCES.containsKey(key) && !value.matches("(?i)0|off|no|false")) {
                    findings.add(Finding.ofNode(
                            Severity.WARNING,
                            "storage '" + storage.id() + "': " + key + " is not supported; " + CONSEQUENCES.get(key),
                            "remove the key from storage.cfg, unless Proxmox VE nodes need it"));
                }
            });
        }
        return findings;
    }
}
