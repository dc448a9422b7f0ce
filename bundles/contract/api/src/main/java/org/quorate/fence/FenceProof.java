package org.quorate.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * That a node was switched.
 *
 * @param node its name
 * @param action what was done
 * @param evidence how it is known
 * @param devices by which it was done; none if somebody did it by hand
 * @param by name of the node that did it
 * @param user who wanted it
 * @param version of the tree when it began: what the node did up to it is over, unless it was switched on
 * @param time when it was known
 * @param took from the beginning until then
 */
public record FenceProof(
        String node,
        FenceAction action,
        FenceEvidence evidence,
        List<String> devices,
        String by,
        String user,
        long version,
        Instant time,
        Duration took) {
    /** Takes a copy of the devices. */
    public FenceProof {
        devices = List.copyOf(devices);
    }
}
