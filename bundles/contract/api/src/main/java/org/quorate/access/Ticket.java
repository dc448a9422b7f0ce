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

    @Override
    public String toString() {
        return "ticket of " + user;
    }
}
