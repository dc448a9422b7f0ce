package org.quorate.access;

/**
 * What shows for two hours who somebody is.
 *
 * @param user with its realm
 * @param text for the cookie {@code PVEAuthCookie}
 * @param csrfToken for the header {@code CSRFPreventionToken}, which a foreign page cannot know
 */
public record Ticket(String user, String text, String csrfToken) {
    /** With it each text begins, and no password that is good. */
    public static final String START = "PVE:";

    @Override
    public String toString() {
        return "ticket of " + user;
    }
}
