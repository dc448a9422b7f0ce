package org.quorate.ha.config;

import java.util.Map;
import org.quorate.ha.RequestedState;

/**
 * A service as somebody wants it.
 *
 * @param type which runtime has it
 * @param name without the type
 * @param maxRestart attempts to start it on a node, beside the first
 * @param maxRelocate nodes on which it is tried, beside the first
 * @param failback whether it moves to a node with a higher priority when there is one
 * @param options for the runtime
 */
public record ResourceConfig(
        String type,
        String name,
        RequestedState requested,
        int maxRestart,
        int maxRelocate,
        boolean failback,
        Map<String, String> options) {
    /** Takes a copy of the options. */
    public ResourceConfig {
        options = Map.copyOf(options);
    }

    /** As {@code ocf:web}. */
    public String id() {
        return type + ":" + name;
    }
}
