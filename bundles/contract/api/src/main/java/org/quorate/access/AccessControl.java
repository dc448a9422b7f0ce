package org.quorate.access;

import org.osgi.annotation.versioning.ProviderType;

/** Users, as {@code user.cfg} has them. A service; thread safe. */
@ProviderType
public interface AccessControl {
    /** Shortest password that can be set, in bytes of UTF-8. */
    int SHORTEST_PASSWORD = 5;

    /** Longest password, in bytes of UTF-8. */
    int LONGEST_PASSWORD = 128;

    /**
     * Checks a password. A ticket that is still good counts as one, so that it can be renewed. Who lets somebody in by it tells {@link AuditLog}.
     *
     * @param user with its realm, {@code root@pam}
     * @param from where the attempt comes from; after several that failed, more from there are refused for a while
     * @throws AccessRefusedException the same for a wrong password and an unknown user; also if the account or its realm has a second
     *     factor
     */
    Ticket login(String user, String password, String from) throws AccessRefusedException, InterruptedException;

    /** Whose ticket it is. */
    Caller ofTicket(String ticket) throws AccessRefusedException;

    /** What a request with this ticket has to bring along if it changes something, see {@link Ticket#csrfToken}. */
    String csrfToken(String ticket);

    /**
     * Whose token it is.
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
