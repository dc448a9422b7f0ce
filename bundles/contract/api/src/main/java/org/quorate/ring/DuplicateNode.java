package org.quorate.ring;

/**
 * Describes another machine that has this node's ID, key and addresses, such as a copy of its VM.
 *
 * @param stoodDown whether this machine has given way, and stays out of the cluster until the node is restarted
 * @param problem names the node and the other machine's MAC addresses
 * @param remedy the operator's next step
 */
public record DuplicateNode(boolean stoodDown, String problem, String remedy) {}
