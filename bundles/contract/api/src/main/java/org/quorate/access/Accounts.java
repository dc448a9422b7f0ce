package org.quorate.access;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Who there is and what they may, to be looked at and changed. A service; thread safe. */
@ProviderType
public interface Accounts {
    /** What {@code user.cfg} says now. */
    UserConfig present();

    /** Privileges of the roles that are there without a line, by role. */
    Map<String, Set<String>> knownRoles();

    /**
     * Writes the next {@code user.cfg}, one node at a time, and forgets passwords and secrets of those who are not in it any more. Returns when
     * all nodes know it.
     */
    void change(Change change) throws AccessRefusedException, InterruptedException;

    /**
     * Gives a token a new secret. Nobody can look at it later.
     *
     * @param token {@code joe@pve!monitor}
     */
    String renewSecret(String token) throws AccessRefusedException, InterruptedException;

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
     * Finds a privilege that a change would hand out although the caller neither has it nor may grant it: any privilege for the caller's own
     * user and tokens, or an administrative privilege for others. Taking away an administrative privilege that the caller lacks counts as well.
     *
     * @return a sentence that names the user or token, the privilege and its path; empty if there is none
     */
    Optional<String> findEscalation(Caller caller, UserConfig before, UserConfig after);

    /** Makes the next file of the present one. */
    @FunctionalInterface
    interface Change {
        /**
         * The same object if there is nothing to change.
         *
         * @throws AccessRefusedException if the present one does not allow it
         */
        UserConfig of(UserConfig present) throws AccessRefusedException;
    }
}
