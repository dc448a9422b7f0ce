package org.quorate.quorum.disk.lease;

/** Identifies a membership. */
public record Ring(int representative, long sequence) {
    /** The value before the first membership. */
    public static final Ring NONE = new Ring(0, 0);
}
