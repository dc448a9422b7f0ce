package org.quorate.quorum.disk.lease;

/**
 * Identifies one round of writes, so that no content is ever written twice.
 *
 * @param incarnation a random number for each start of the protocol
 */
public record Stamp(long incarnation, long sequence) {
    boolean isAtLeast(Stamp other) {
        return incarnation == other.incarnation && sequence >= other.sequence;
    }
}
