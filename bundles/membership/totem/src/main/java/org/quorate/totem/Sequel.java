package org.quorate.totem;

/** What the sender of a message does next, as far as it is known. The order is the same whichever it is; only packets and times differ. */
public enum Sequel {
    /** Whatever it likes: the message is sent as soon as it can be. */
    ANY,

    /** Sends another one that belongs to it, in a moment: the token is not to leave between them. */
    MESSAGE,

    /** Waits until all members have it, which only the token tells: the message need not leave before that does. */
    ANSWER
}
