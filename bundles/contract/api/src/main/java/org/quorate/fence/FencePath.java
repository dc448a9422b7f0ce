package org.quorate.fence;

import java.time.Instant;
import java.util.Optional;

/**
 * A device that can switch a node.
 *
 * @param node its name
 * @param level devices of one level must all do it; the next level is tried if one does not
 * @param device its name in {@code ha/fence.cfg}
 * @param agent that knows how to talk to it
 * @param look what it answered when this node asked it last; absent if it never did
 */
public record FencePath(String node, int level, String device, String agent, Optional<Look> look) {
    /** What a device says of a node. */
    public enum Power {
        /** The node is on. */
        ON,
        /** The node is off. */
        OFF,
        /** There was no answer that says it. */
        UNKNOWN
    }

    /**
     * An answer.
     *
     * @param problem why it is not known; else empty
     */
    public record Look(Instant time, Power power, String problem) {}
}
