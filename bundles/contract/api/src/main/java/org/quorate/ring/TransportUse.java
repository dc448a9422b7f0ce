package org.quorate.ring;

/**
 * Describes how the ring uses the transports of one bundle.
 *
 * @param detail what a trial waits for, or why the transport was refused; otherwise empty
 */
public record TransportUse(State state, String detail) {
    /** The ring neither uses nor tries a transport of the bundle. */
    public static final TransportUse UNUSED = new TransportUse(State.UNUSED, "");

    /** The ring runs on a transport of the bundle. */
    public static final TransportUse IN_USE = new TransportUse(State.IN_USE, "");

    /** The stages of a transport that replaces another one of the same name. */
    public enum State {
        /** The ring neither uses nor tries it. */
        UNUSED,
        /** The ring is trying it, and still needs the bundle of the previous transport. */
        ON_TRIAL,
        /** The ring runs on it, and needs no other transport. */
        IN_USE,
        /** It has failed, and the previous transport stays in use. */
        REFUSED
    }
}
