package org.quorate.ring;

/**
 * Describes a fault that stops the ring's messages, and for which no node has been evicted.
 *
 * @param problem names the nodes and the cause
 * @param remedy the operator's next step
 */
public record RingStall(String problem, String remedy) {}
