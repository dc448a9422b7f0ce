package org.quorate.access;

/**
 * An authentication ticket, valid for two hours.
 *
 * @param user user ID with realm
 * @param text value of the cookie {@code PVEAuthCookie}
 * @param csrfToken value of the header {@code CSRFPreventionToken}, which another site cannot know
 */
public record Ticket(String user, String text, String csrfToken) {
    /** Prefix of every ticket; it distinguishes a ticket from a password. */
    public static final String START = "PVE:";

    /** Prefix of a challenge. */
    public static final String CHALLENGE_START = START + "!tfa!";

    /** Returns whether this ticket only permits presenting a second factor; see {@link AccessControl#completeLogin}. */
    public boolean isChallenge() {
        return text.startsWith(CHALLENGE_START);
    }

    @Override
    public String toString() {
        return "ticket of " + user;
    }
}
