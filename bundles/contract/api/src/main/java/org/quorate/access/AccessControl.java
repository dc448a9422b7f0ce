package org.quorate.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.osgi.annotation.versioning.ProviderType;

/** Authenticates the users of {@code user.cfg}. An OSGi service; thread safe. */
@ProviderType
public interface AccessControl {
    /** Minimum length of a new password, in UTF-8 bytes. */
    int SHORTEST_PASSWORD = 5;

    /** Maximum length of a password, in UTF-8 bytes. */
    int LONGEST_PASSWORD = 128;

    /**
     * Checks a password and returns a ticket. A valid ticket is accepted as the password, so that tickets can be
     * renewed. The calling code must record the login in {@link AuditLog}.
     *
     * @param user user ID with realm, such as {@code root@pam}
     * @param from origin of the attempt; after several failures, further attempts from it are refused for a time
     * @throws AccessRefusedException with the same message for a wrong password and an unknown user; also if the
     *     account or its realm requires a second factor; see {@link #beginLogin}
     */
    Ticket login(String user, String password, String from) throws AccessRefusedException, InterruptedException;

    /**
     * Checks a password as {@link #login} does, but returns a {@linkplain Ticket#isChallenge challenge} if the user must also present a second
     * factor. Only {@link #completeLogin} accepts a challenge.
     *
     * @throws AccessRefusedException also if a second factor is required and none of the user's can be verified
     */
    Ticket beginLogin(String user, String password, String from) throws AccessRefusedException, InterruptedException;

    /**
     * Checks a second factor, uses it up and returns a full ticket. Blocks while the use is written to the cluster file system.
     *
     * @param challenge the text of the ticket that {@link #beginLogin} has returned for this user within the last ten minutes
     * @param response {@code totp:CODE} or {@code recovery:KEY}; the prefix is optional
     * @throws AccessRefusedException with the same message for a wrong, used or locked factor and for an invalid challenge
     */
    Ticket completeLogin(String user, String challenge, String response, String from)
            throws AccessRefusedException, InterruptedException;

    /** Returns the caller that a ticket identifies. */
    Caller ofTicket(String ticket) throws AccessRefusedException;

    /** Returns the CSRF token that a modifying request with this ticket must carry; see {@link Ticket#csrfToken}. */
    String csrfToken(String ticket);

    /**
     * Returns whether a CSRF token is valid for a ticket that {@link #ofTicket} has accepted. A token that another node
     * has issued can differ from {@link #csrfToken}.
     */
    default boolean isCsrfToken(String ticket, String token) {
        return MessageDigest.isEqual(
                token.getBytes(StandardCharsets.UTF_8), csrfToken(ticket).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the caller that an API token identifies.
     *
     * @param token {@code USER@REALM!NAME=SECRET}
     */
    Caller ofToken(String token) throws AccessRefusedException;

    /**
     * Returns a user whom the calling code has authenticated without a password, for example by an SSH key.
     *
     * @throws AccessRefusedException if the user does not exist, is disabled or has expired
     */
    Caller ofUser(String user) throws AccessRefusedException;

    /**
     * Returns the same caller with its current privileges. Sessions and streams that outlast a request call this regularly. It does not block.
     *
     * @param caller a result of this service
     * @throws AccessRefusedException if the user or token was removed or disabled, has expired, or its credential is no longer sufficient
     */
    Caller revalidate(Caller caller) throws AccessRefusedException;

    /**
     * Sets the password that the cluster stores for a user. Returns when all nodes have it.
     *
     * @throws AccessRefusedException also if the user's realm keeps its own passwords, as a directory does
     */
    void setPassword(String user, String password) throws AccessRefusedException, InterruptedException;
}
