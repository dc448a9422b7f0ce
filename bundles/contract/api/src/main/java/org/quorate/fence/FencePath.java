package org.quorate.fence;

import java.time.Instant;
import java.util.Optional;

/**
 * A device that can fence a node.
 *
 * @param node node name
 * @param level fencing level; all devices of a level must succeed, otherwise the next level is tried
 * @param device device name in {@code ha/fence.cfg}
 * @param agent the fence agent that controls the device
 * @param look the result of this node's last probe; empty if there was none
 */
public record FencePath(String node, int level, String device, String agent, Optional<Look> look) {
    /** The power state that a device reports. */
    public enum Power {
        /** The node is on. */
        ON,
        /** The node is off. */
        OFF,
        /** The device did not report a state. */
        UNKNOWN
    }

    /**
     * The result of a probe.
     *
     * @param problem why the probe failed; otherwise empty
     */
    public record Look(Instant time, Power power, String problem) {
        /** Returns whether the parameters are valid, but the agent has no status query. */
        public boolean isUntestable() {
            return power == Power.UNKNOWN && problem.isEmpty();
        }
    }
}
