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
 * @param error why its section cannot be used; empty if it can
 */
public record ResourceConfig(
        String type,
        String name,
        RequestedState requested,
        int maxRestart,
        int maxRelocate,
        boolean failback,
        Map<String, String> options,
        String error) {
    /** Takes a copy of the options. */
    public ResourceConfig {
        options = Map.copyOf(options);
    }

    /** Creates a service without an error. */
    public ResourceConfig(
            String type,
            String name,
            RequestedState requested,
            int maxRestart,
            int maxRelocate,
            boolean failback,
            Map<String, String> options) {
        this(type, name, requested, maxRestart, maxRelocate, failback, options, "");
    }

    /** Creates a service whose section cannot be used. HA ignores it, because its intended state is not known. */
    public static ResourceConfig unreadable(String id, Map<String, String> options, String error) {
        int colon = id.indexOf(':');
        return new ResourceConfig(
                id.substring(0, colon), id.substring(colon + 1), RequestedState.IGNORED, 1, 1, false, options, error);
    }

    ResourceConfig withoutFailback() {
        return new ResourceConfig(type, name, requested, maxRestart, maxRelocate, false, options, error);
    }

    /** As {@code ocf:web}. */
    public String id() {
        return type + ":" + name;
    }
}
