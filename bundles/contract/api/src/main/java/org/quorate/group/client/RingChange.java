package org.quorate.group.client;

import java.util.List;
import org.quorate.ring.RingId;

/**
 * A ring whose services have synchronized. A node that left and returned within the change has both left and joined.
 *
 * @param members in ascending order
 */
public record RingChange(RingId ring, List<Integer> members, List<Integer> joined, List<Integer> left) {}
