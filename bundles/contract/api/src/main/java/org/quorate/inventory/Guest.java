package org.quorate.inventory;

import java.util.Map;
import java.util.Optional;

/**
 * A virtual machine or container.
 *
 * @param id the VMID
 * @param type {@code qemu} or {@code lxc}
 * @param node the node that owns its configuration
 * @param status the last reported status, such as {@code running}; otherwise {@code unknown}
 * @param name the configured name or host name
 * @param template whether it is a template, if its configuration specifies that
 * @param lock the operation that has locked it
 * @param tags its tags, as written in its configuration
 * @param pool the pool that contains it
 * @param haState its state in the HA manager
 * @param metrics its last measurements
 */
public record Guest(
        long id,
        String type,
        String node,
        String status,
        Optional<String> name,
        Optional<Boolean> template,
        Optional<String> lock,
        Optional<String> tags,
        Optional<String> pool,
        Optional<String> haState,
        Map<String, Object> metrics) {
    /** Copies the metrics. */
    public Guest {
        metrics = Map.copyOf(metrics);
    }
}
