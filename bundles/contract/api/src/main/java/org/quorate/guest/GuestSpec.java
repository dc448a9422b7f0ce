package org.quorate.guest;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.storage.Volume;

/**
 * The configuration with which a guest runs on this node.
 *
 * @param id the VMID
 * @param settings the keys of the configuration file and their text; booleans are {@code 0} or {@code 1}
 * @param raw a container's {@code lxc.*} settings, in file order
 * @param volumes the active volumes by key, such as {@code scsi0} or {@code rootfs}; an empty drive has none
 */
public record GuestSpec(
        long id, Map<String, String> settings, List<Map.Entry<String, String>> raw, Map<String, Volume> volumes) {
    /** Copies the collections. The maps are sorted by key. */
    public GuestSpec {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        raw = List.copyOf(raw);
        volumes = Collections.unmodifiableMap(new TreeMap<>(volumes));
    }
}
