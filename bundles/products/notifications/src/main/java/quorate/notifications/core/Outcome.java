package quorate.notifications.core;

/**
 * The result of one attempt to deliver a message.
 *
 * @param problem without secrets; a delivered message has one if some recipients were left out
 */
public record Outcome(Kind kind, String problem) {
    /** Every recipient has the message. */
    public static final Outcome DELIVERED = new Outcome(Kind.DELIVERED, "");

    /** What became of the message. */
    public enum Kind {
        /** The target has accepted it. */
        DELIVERED,
        /** The target has refused it, and may accept others. */
        REJECTED,
        /** The target does not work. */
        FAILED
    }
}
