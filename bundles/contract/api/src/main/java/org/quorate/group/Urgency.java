package org.quorate.group;

/** What the sender of a message knows of those who wait for it. The order is the same for all, and so is what is certain. */
public enum Urgency {
    /** Nobody: another message is about to follow, and the other nodes may hear of it together with that one, or a millisecond later. */
    LATER,

    /** They hear of it as soon as they can. */
    USUAL,

    /** Its sender will ask {@link ProcessGroup#whenHeldByAll}: the ring does not put off to find it out. */
    AWAITED
}
