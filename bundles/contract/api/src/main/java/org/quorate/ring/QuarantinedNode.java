package org.quorate.ring;

import java.time.Duration;

/**
 * Describes a node that is kept out of the ring because it would hold up the others.
 *
 * @param cause {@code large-packets}, {@code slow}, {@code unstable} or {@code disk}; later releases may add more
 * @param probation how long the node must keep up before it is readmitted
 * @param problem names the node and the cause
 * @param remedy the operator's next step
 */
public record QuarantinedNode(
        int nodeId, String name, String cause, Duration probation, String problem, String remedy) {}
