package org.quorate.storage.driver;

import java.util.List;
import java.util.Map;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.StorageConfig;

/** Finds keys of Proxmox VE that the built-in drivers do not implement. The storage still works, so they are not refused. */
public final class UnsupportedKeys {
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
    public static List<Finding> find(StorageConfig config, String node) {
        return config.storages().stream()
                .filter(storage -> storage.isOn(node))
                .flatMap(storage ->
                        describe(storage.id(), storage.type(), storage.section().properties()).stream())
                .map(message -> Finding.ofNode(
                        Severity.WARNING, message, "remove the key from storage.cfg, unless Proxmox VE nodes need it"))
                .toList();
    }

    /** Returns a message for each such key of one storage. */
    public static List<String> describe(String id, String type, Map<String, String> keys) {
        return keys.keySet().stream()
                .filter(key -> isBuiltIn(type) && CONSEQUENCES.containsKey(key))
                .filter(key -> !keys.getOrDefault(key, "").matches("(?i)|0|off|no|false"))
                .sorted()
                .map(key -> "storage '" + id + "': " + key + " is not supported; " + CONSEQUENCES.get(key))
                .toList();
    }

    /** Returns whether Quorate can create volumes on a type of storage without a plugin. */
    public static boolean isBuiltIn(String type) {
        return FileDriver.TYPES.contains(type) || type.matches("lvm|lvmthin|rbd");
    }
}
