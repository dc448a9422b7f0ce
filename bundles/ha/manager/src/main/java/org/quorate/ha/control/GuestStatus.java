package org.quorate.ha.control;

import java.util.Map;
import java.util.Set;
import org.quorate.ha.manager.Readiness;
import org.quorate.ha.manager.Site;

/**
 * The part of a node's status that release 0.1.0 neither writes nor reads.
 *
 * @param types the types of guest for which the node has a runtime
 * @param outcomes by guest: the last order that the node has completed
 * @param surrendered the guests that the node has stopped for other nodes to recover
 * @param readiness by guest: whether the node could start it; releases 0.1.0 and 0.2.0 neither write nor read this
 */
public record GuestStatus(
        Mode mode,
        Set<String> types,
        Map<String, Site.Outcome> outcomes,
        Set<String> surrendered,
        Map<String, Readiness> readiness) {
    /** Of a node of release 0.1.0. */
    public static final GuestStatus NONE = new GuestStatus(Mode.UNSUPPORTED, Set.of(), Map.of(), Set.of(), Map.of());

    /** Takes copies. */
    public GuestStatus {
        types = Set.copyOf(types);
        outcomes = Map.copyOf(outcomes);
        surrendered = Set.copyOf(surrendered);
        readiness = Map.copyOf(readiness);
    }

    /** What the node is doing. */
    public enum Mode {
        /** It knows neither guests nor disarming. */
        UNSUPPORTED,
        /** It follows the plan. */
        ACTIVE,
        /** It has stopped its watchdog, because HA is disarmed. */
        DISARMED,
        /** It shuts down with {@code shutdown_policy=migrate}. */
        EVACUATED,
        /** It shuts down with {@code shutdown_policy=freeze}. */
        FROZEN
    }
}
