package org.quorate.access;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Reads and changes users, groups, roles, API tokens and ACLs. An OSGi service; thread safe. */
@ProviderType
public interface Accounts {
    /** Returns the current content of {@code user.cfg}. */
    UserConfig present();

    /**
     * Returns the privileges of the built-in roles, by role name. A role that was not built into release 0.1.0 is omitted while
     * {@code user.cfg} defines a role of that name, because that definition applies.
     */
    Map<String, Set<String>> knownRoles();

    /**
     * Returns the effective privileges of a user or token on an ACL path, each with whether it also applies below the path. Only
     * privileges that some role names are listed.
     */
    Map<String, Boolean> privileges(String userOrToken, String path);

    /**
     * Returns the effective privileges of a user or token by ACL path. It covers the top-level paths, the paths of all ACL entries
     * and the members of pools, and omits paths without a privilege.
     */
    Map<String, Map<String, Boolean>> privileges(String userOrToken);

    /**
     * Changes {@code user.cfg} under a cluster-wide lock, and deletes the passwords and secrets of removed users and
     * tokens. Returns when all nodes have the change.
     */
    void change(Change change) throws AccessRefusedException, InterruptedException;

    /**
     * Generates and returns a new secret for an API token. The secret cannot be retrieved later.
     *
     * @param token token ID, such as {@code joe@pve!monitor}
     */
    String renewSecret(String token) throws AccessRefusedException, InterruptedException;

    /** Returns the API tokens that have the grant {@code root-access}; see {@link Caller#may}. The default has none. */
    default Set<String> rootTokens() {
        return Set.of();
    }

    /** Gives or revokes the grant {@code root-access}. It lapses when the token's secret changes. The default refuses. */
    default void setRootAccess(String token, boolean granted) throws AccessRefusedException, InterruptedException {
        throw new AccessRefusedException("this implementation stores no grants");
    }

    /** Returns whether the cluster can store a password for the user: only in realms of the types {@code pve} and {@code pam}. */
    boolean acceptsPassword(String user);

    /** Returns whether the cluster stores a password for the user. */
    boolean hasPassword(String user);

    /**
     * Finds an administrative privilege that a user has and the caller lacks. The caller must not control such an account. Administrative
     * privileges are those that begin with {@code Sys.} (except {@code Sys.Audit}), {@code User.}, {@code Group.}, {@code Realm.} or {@code
     * Permissions.}.
     *
     * @return a sentence that names the privilege and its path; empty if there is none
     */
    Optional<String> findPrivilegeBeyond(Caller caller, UserConfig config, String user);

    /**
     * Finds a reason why the caller must not decide how one of these users or tokens logs in. Call it before a change outside {@code user.cfg},
     * such as that of a realm. In addition to {@link #findPrivilegeBeyond}, it protects root access from tokens that lack it.
     *
     * @return a sentence that names the user or token and its privilege; empty if there is none
     */
    default Optional<String> findTakeover(Caller caller, Collection<String> usersAndTokens) {
        var config = present();
        return usersAndTokens.stream()
                .flatMap(account -> findPrivilegeBeyond(caller, config, account).stream())
                .findFirst();
    }

    /**
     * Finds a privilege that a change would hand out although the caller neither has it nor may grant it: any privilege for the caller's own
     * user and tokens, or an administrative privilege for others. Taking away an administrative privilege that the caller lacks counts as well.
     * So does creating or deleting an account that has one, and changing its login or its tokens.
     *
     * @return a sentence that names the user or token, the privilege and its path; empty if there is none
     */
    Optional<String> findEscalation(Caller caller, UserConfig before, UserConfig after);

    /** An edit of {@code user.cfg}. */
    @FunctionalInterface
    interface Change {
        /**
         * Returns the edited configuration, or the same object if nothing changes.
         *
         * @throws AccessRefusedException if the current configuration does not permit the edit
         */
        UserConfig of(UserConfig present) throws AccessRefusedException;
    }
}
