package org.quorate.access.operation;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Accounts;
import org.quorate.access.Caller;
import org.quorate.access.Ticket;
import org.quorate.access.UserConfig;
import org.quorate.pve.edit.UserConfigChanges;
import org.quorate.spi.operation.OperationException;

/** Decides what the caller of one request may do with accounts. Each {@code require} method refuses with status 403. */
record Rights(Accounts accounts, Caller caller) {
    static final String GROUPS = "/access/groups";

    private static final String MODIFY = "User.Modify";
    private static final String GRANT = "Permissions.Modify";
    private static final String AUDIT = "Sys.Audit";

    /** Changes {@code user.cfg} within the caller's own privileges. Only a rollback bypasses this method. */
    void change(UnaryOperator<UserConfig> change) throws AccessRefusedException, InterruptedException {
        UserConfigChanges.apply(accounts, caller, change);
    }

    private static void refuse(String reason) {
        throw OperationException.forbidden(reason);
    }

    boolean isToken() {
        return caller.getName().contains(UserConfig.TOKEN);
    }

    /** A token is not its user. */
    boolean is(String user) {
        return caller.getName().equals(user);
    }

    void require(String privilege, String path) {
        if (!caller.may(privilege, path)) {
            refuse(privilege + " on " + path);
        }
    }

    private boolean holdsOver(List<String> groups, String privilege) {
        return caller.may(privilege, GROUPS)
                || groups.stream().anyMatch(group -> caller.may(privilege, GROUPS + "/" + group));
    }

    /** Returns whether the caller may read a user that is in these groups. */
    boolean mayRead(List<String> groups) {
        return holdsOver(groups, MODIFY) || holdsOver(groups, AUDIT);
    }

    void requireRead(UserConfig file, String user) {
        if (!mayRead(new GroupsByUser(file).of(user))) {
            refuse(MODIFY + " or " + AUDIT + " on " + GROUPS + " or on a group of " + user);
        }
    }

    boolean mayReadGroup(String group) {
        return Stream.of(AUDIT, MODIFY, "Group.Allocate")
                .anyMatch(privilege -> caller.may(privilege, GROUPS + "/" + group));
    }

    /** Requires that the caller manages the user, and that the account would give the caller no further administrative privilege. */
    void requireManage(UserConfig file, String user) {
        if (!holdsOver(new GroupsByUser(file).of(user), MODIFY)) {
            refuse(MODIFY + " on " + GROUPS + " or on a group of " + user);
        }
        if (user.equals(UserConfig.ROOT) && !caller.isRoot()) {
            refuse(MODIFY + " does not cover " + user + ", which only " + user + " may manage");
        }
        accounts.findPrivilegeBeyond(caller, file, user).ifPresent(Rights::refuse);
    }

    /** Returns whether the ACL grants {@code Permissions.Modify}. To edit the ACL, a token needs no grant. */
    boolean mayEditAcl(String path) {
        return caller.may(GRANT, path)
                || (isToken() && accounts.privileges(caller.getName(), path).containsKey(GRANT));
    }

    /** Requires the right to decide how these users or tokens log in. {@link #change} includes this check. */
    void requireControl(List<String> usersAndTokens) {
        accounts.findTakeover(caller, usersAndTokens).ifPresent(Rights::refuse);
    }

    /** Requires the right to change a token and its grant, which is stored outside {@code user.cfg}. */
    void requireGrant(String token, Optional<Boolean> wanted) {
        if (wanted.orElse(false) && (isToken() || !caller.isRootEquivalent())) {
            refuse("root-access is given only by a logged-in user with " + GRANT + " on /, never by a token");
        }
        requireControl(List.of(token));
    }

    void requireSelfOrManage(UserConfig file, String user) {
        if (!is(user)) {
            requireManage(file, user);
        }
    }

    void requireRealm(String user) {
        require("Realm.AllocateUser", "/access/realm/" + UserConfig.realmOf(user));
    }

    /** Requires that the caller may decide how a realm authenticates, which controls the accounts of all its users. */
    void requireAuthenticate(String realm) {
        requireControl(accounts.present().entries(UserConfig.Kind.USER).keySet().stream()
                .filter(user -> UserConfig.realmOf(user).equals(realm))
                .toList());
    }

    /** Requires {@code User.Modify} on each group, or on all groups if none is named. */
    void requireGroups(Collection<String> groups) {
        if (groups.isEmpty() && !caller.may(MODIFY, GROUPS)) {
            refuse(MODIFY + " on " + GROUPS + "; or name groups that you manage in 'groups'");
        }
        groups.forEach(group -> require(MODIFY, GROUPS + "/" + group));
    }

    /** Requires the right to create or change a token. A token must not widen its own limits, neither directly nor through a sibling. */
    void requireIssue(UserConfig file, String token) {
        var user = UserConfig.userOf(token);
        if (isToken() && UserConfig.userOf(caller.getName()).equals(user)) {
            var own = file.entries(UserConfig.Kind.TOKEN).get(caller.getName());
            if (is(token) || own == null || !"0".equals(own.get("privsep"))) {
                refuse(
                        "a token cannot change itself, and a token with privsep cannot change other tokens of its user; log in as "
                                + user);
            }
        }
        requireSelfOrManage(file, user);
    }

    /**
     * Requires that a password may be stored for the user. For a machine account that password replaces the machine's own and outlives the
     * account, so only {@code root@pam} may introduce one.
     */
    void requireStoredPassword(String user) {
        if (!accounts.acceptsPassword(user)) {
            throw OperationException.invalid(
                    "password",
                    "cannot be stored for users of realm " + UserConfig.realmOf(user)
                            + (user.endsWith("@pam")
                                    ? "; set it with 'passwd' on each node"
                                    : "; set it in that realm's directory"));
        }
        if (UserConfig.realmOf(user).equals("pam") && !caller.isRoot() && !(is(user) && accounts.hasPassword(user))) {
            refuse("only root@pam may store a password for " + user + "; change the machine's password with passwd");
        }
    }

    /** Refuses a token, because the change would outlive it. */
    void requireLogin(String changed) {
        if (isToken()) {
            throw new OperationException(
                    OperationException.Kind.DENIED, "a token cannot change " + changed + "; log in as its user");
        }
    }

    /** Requires the caller's password, except from root. A wrong one counts as a failed login. A ticket, which a login accepts, confirms nothing. */
    void requirePassword(AccessControl access, String parameter, Optional<String> given, String origin)
            throws InterruptedException {
        if (caller.isRoot()) {
            return;
        }
        var password = given.filter(text -> !text.startsWith(Ticket.START))
                .orElseThrow(() ->
                        OperationException.invalid(parameter, "must be the current password of " + caller.getName()));
        try {
            access.beginLogin(caller.getName(), password, origin);
        } catch (AccessRefusedException e) {
            refuse(parameter + " of " + caller.getName() + ": " + e.getMessage());
        }
    }
}
