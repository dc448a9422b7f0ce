package org.quorate.group;

/** Indicates how soon a message is needed. The hint affects neither ordering nor delivery guarantees. */
public enum Urgency {
    /**
     * Nothing waits for the message and another is about to follow. Other nodes may receive it with the next one, or a
     * millisecond later.
     */
    LATER,

    /** Other nodes receive the message as soon as possible. */
    USUAL,

    /** The sender will call {@link ProcessGroup#whenHeldByAll}, so the ring confirms receipt without delay. */
    AWAITED
}
