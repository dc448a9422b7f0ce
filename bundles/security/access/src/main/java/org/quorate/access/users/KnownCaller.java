package org.quorate.access.users;

import org.quorate.access.Caller;
import org.quorate.access.UserConfig;

/**
 * An authenticated user, or a token of one.
 *
 * @param user the user, or the token's owner
 * @param token the id of the token; the user itself if there is none
 * @param credential what the caller has presented
 */
record KnownCaller(String user, String token, Permissions permissions, Credential credential) implements Caller {
    /** What must stay valid for a session to continue, in addition to the account. */
    sealed interface Credential {}

    /** A password, or a ticket issued for one. */
    record Password() implements Credential {}

    /** Something that the calling code has verified, such as an SSH key. */
    record External() implements Credential {}

    /** The secret of an API token, and whether it has one of the {@link RootGrants}. */
    record Secret(String value, boolean granted) implements Credential {
        @Override
        public String toString() {
            return "secret";
        }
    }

    KnownCaller(String user, String token, Permissions permissions) {
        this(user, token, permissions, new Password());
    }

    @Override
    public String getName() {
        return token;
    }

    @Override
    public boolean isRoot() {
        return user.equals(UserConfig.ROOT) && !permissions.isSeparate(token) && !lacksGrant();
    }

    @Override
    public boolean may(String privilege, String path) {
        // Routes, servlets and plugins all use this privilege to mean "root-equivalent".
        boolean isRootAccess =
                privilege.equals(Delegation.GRANT) && UserConfig.normalize(path).equals("/");
        return !(isRootAccess && lacksGrant()) && permissions.holds(token, privilege, path);
    }

    private boolean lacksGrant() {
        return !token.equals(user) && !(credential instanceof Secret secret && secret.granted());
    }
}
