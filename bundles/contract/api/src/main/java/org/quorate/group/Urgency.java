package org.quorate.group;

/**
 * Indicates how soon a message is needed. The hint affects neither ordering nor delivery guarantees.
 *
 * @deprecated A scheduling hint for the built-in bundles. Plugins use {@link ProcessGroup#send} without it.
 */
@Deprecated(since = "0.2.0")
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
