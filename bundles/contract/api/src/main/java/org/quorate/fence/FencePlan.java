package org.quorate.fence;

import java.time.Duration;
import java.util.List;

/**
 * What would happen if a node had to be fenced now.
 *
 * @param node the node to be fenced
 * @param by the node that HA would fence from; empty if that is not known yet
 * @param testedBy the node that queried the devices
 * @param levels in the order in which they are tried
 * @param estimate time from the first call until a level is expected to confirm, without the time that the hardware takes to switch
 * @param maximum time after which all levels have timed out
 * @param obstacles why no device would fence the node now
 * @param notes what else affects the outcome
 */
public record FencePlan(
        String node,
        String by,
        String testedBy,
        List<Level> levels,
        Duration estimate,
        Duration maximum,
        List<String> obstacles,
        List<String> notes) {
    /** Copies the lists. */
    public FencePlan {
        levels = List.copyOf(levels);
        obstacles = List.copyOf(obstacles);
        notes = List.copyOf(notes);
    }

    /**
     * Devices that are switched together.
     *
     * @param devices with the result of the status query
     * @param outcome what the level is expected to do
     */
    public record Level(List<FencePath> devices, String outcome, Duration estimate, Duration maximum) {
        /** Copies the devices. */
        public Level {
            devices = List.copyOf(devices);
        }
    }
}
