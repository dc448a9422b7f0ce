package org.quorate.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The record of a completed fencing action.
 *
 * @param node name of the fenced node
 * @param action the action performed
 * @param evidence how the result was established
 * @param devices the devices used; empty if the node was fenced without a device
 * @param by name of the node that performed the action
 * @param user the user who requested it
 * @param version cluster file system version at the start; the node's activity up to this version has ended, unless the
 *     action was to power it on
 * @param time when the result was confirmed
 * @param took time from the start to the confirmation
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
    /** Copies the devices. */
    public FenceProof {
        devices = List.copyOf(devices);
    }
}
