package org.quorate.totem;

/** Indicates what the sender of a message will do next. The hint affects packing and timing, never the order. */
public enum Sequel {
    /** Unknown: the message is sent as soon as possible. */
    ANY,

    /** A related message follows shortly, so the two may share a packet. */
    MESSAGE,

    /**
     * The sender waits until all members have the message. Only the token confirms that, so the message need not leave
     * before the token.
     */
    ANSWER
}
