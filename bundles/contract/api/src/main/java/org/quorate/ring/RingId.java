package org.quorate.ring;

/**
 * Identifies an agreed membership.
 *
 * @param representative the lowest node id among the members, unsigned
 * @param sequence increases with each ring in which any of the members participated
 */
public record RingId(int representative, long sequence) {

    /** The id used before the first ring has formed. */
    public static final RingId NONE = new RingId(0, 0);

    /** Formats the id as corosync 3 does, with both parts in hexadecimal: {@code 1.1a8}. */
    @Override
    public String toString() {
        return Integer.toHexString(representative) + "." + Long.toHexString(sequence);
    }
}
