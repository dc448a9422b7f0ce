package org.quorate.access.users;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.access.UserConfig;

/**
 * Limits what a caller can hand out by changing accounts. It compares effective privileges, so the kind of change does not matter: joining or
 * leaving a group, editing a role, lifting {@code privsep}, or creating an account for which an ACL entry was left behind.
 *
 * @param caller id of the user or token that makes the change
 * @param before the permissions before the change
 * @param rootTokens the tokens with one of the {@link RootGrants}
 */
record Delegation(String caller, Permissions before, Set<String> rootTokens) {
    static final String GRANT = "Permissions.Modify";
    private static final Pattern ADMINISTRATIVE =
            Pattern.compile("(?!Sys\\.Audit$)(Sys|User|Group|Realm|Permissions)\\..*");

    Delegation(String caller, Permissions before) {
        this(caller, before, Set.of());
    }

    /** Returns an administrative privilege of the user that the caller lacks. */
    Optional<String> privilegeBeyond(String user) {
        return firstLacking(
                        user,
                        before,
                        (privilege, path) -> isAdministrative(privilege) && before.holds(user, privilege, path))
                .map(found -> user + " has " + found + ", which " + caller + " lacks");
    }

    /** Returns a privilege that the change hands out or takes away beyond the caller's own. */
    Optional<String> escalation(Permissions after) {
        return Stream.concat(
                        after.users().keySet().stream().sorted(),
                        after.tokens().keySet().stream().sorted())
                .filter(principal -> isAffected(principal, after))
                .flatMap(
                        principal -> gain(principal, after)
                                .or(() -> loss(principal, after))
                                .or(() -> rootAccess(principal, after))
                                .stream())
                .findFirst();
    }

    private boolean isAffected(String principal, Permissions after) {
        var rules = after.rulesFor(principal);
        return before.exists(principal) != after.exists(principal)
                || before.isSeparate(principal) != after.isSeparate(principal)
                || !before.rulesFor(principal).equals(rules)
                || !before.poolsByMember().equals(after.poolsByMember())
                || rules.stream()
                        .anyMatch(rule -> !Objects.equals(
                                before.roles().get(rule.role()), after.roles().get(rule.role())));
    }

    private Optional<String> gain(String principal, Permissions after) {
        boolean isOwn = UserConfig.userOf(principal).equals(UserConfig.userOf(caller));
        // A group counts in full, even where the member's own ACL entries override it for now.
        var joined = new TreeSet<>(after.groupsOf(principal));
        if (before.exists(principal)) {
            before.groupsOf(principal).forEach(joined::remove);
        }
        return firstLacking(
                        principal,
                        after,
                        (privilege, path) -> (isOwn || isAdministrative(privilege))
                                && (after.holds(principal, privilege, path)
                                        || joined.stream().anyMatch(group -> after.allow(group, privilege, path)))
                                && !before.holds(principal, privilege, path))
                .map(found -> principal + " would gain " + found + ", which " + caller + " lacks");
    }

    /** Demoting an administrator would also remove the protection of that account. */
    private Optional<String> loss(String principal, Permissions after) {
        return firstLacking(
                        principal,
                        after,
                        (privilege, path) -> isAdministrative(privilege)
                                && before.holds(principal, privilege, path)
                                && !after.holds(principal, privilege, path))
                .map(found -> principal + " would lose " + found + ", which " + caller + " lacks");
    }

    /**
     * A token without the grant must not decide who is root-equivalent: it could log in as a user that it has created. Nor does it hand out
     * {@code Sys.Modify} or {@code Datastore.Allocate} beyond its own, which allow privileged containers and mounts.
     */
    private Optional<String> rootAccess(String principal, Permissions after) {
        for (var privilege :
                lacksGrant(caller) ? List.of(GRANT, "Sys.Modify", "Datastore.Allocate") : List.<String>of()) {
            var path = privilege.startsWith("Datastore") ? "/storage" : "/";
            boolean restricted =
                    privilege.equals(GRANT) ? !lacksGrant(principal) : !before.holds(caller, privilege, path);
            if (restricted && before.holds(principal, privilege, path) != after.holds(principal, privilege, path)) {
                return Optional.of(caller + " needs the grant root-access to change whether " + principal + " has "
                        + privilege + " on " + path);
            }
        }
        return Optional.empty();
    }

    private boolean lacksGrant(String principal) {
        return !UserConfig.userOf(principal).equals(principal) && !rootTokens.contains(principal);
    }

    private Optional<String> firstLacking(String principal, Permissions after, BiPredicate<String, String> counts) {
        var privileges = privileges(after);
        for (var path : paths(principal, after)) {
            boolean isMember = before.poolsByMember().containsKey(path)
                    || after.poolsByMember().containsKey(path);
            for (var privilege : privileges) {
                if ((!isMember || hasEffect(privilege, path))
                        && counts.test(privilege, path)
                        && !mayHandOut(privilege, path)) {
                    return Optional.of(privilege + " on " + path);
                }
            }
        }
        return Optional.empty();
    }

    /** A pool passes whole roles to its members, but built-in privileges of other areas mean nothing on a guest or storage. */
    private static boolean hasEffect(String privilege, String member) {
        return privilege.startsWith(member.startsWith("/vms/") ? "VM." : "Datastore.")
                || privilege.equals(GRANT)
                || !Roles.PRIVILEGES.contains(privilege);
    }

    private boolean mayHandOut(String privilege, String path) {
        return before.holds(caller, privilege, path)
                || Permissions.withThoseAbove(path).stream().anyMatch(above -> before.holds(caller, GRANT, above));
    }

    /** Privileges change only at the paths of ACL entries, directly below them, and at the members of pools. */
    private Set<String> paths(String principal, Permissions after) {
        var paths = new TreeSet<>(List.of("/", Permissions.BELOW));
        Stream.of(before.rulesFor(caller), before.rulesFor(principal), after.rulesFor(principal))
                .flatMap(List::stream)
                .forEach(rule -> {
                    paths.add(rule.path());
                    paths.add(UserConfig.normalize(rule.path() + Permissions.BELOW));
                });
        paths.addAll(distinctMembers(paths, after));
        return paths;
    }

    /** Members without an ACL entry that are in the same pools have the same privileges, so one of them is enough. */
    private Collection<String> distinctMembers(Set<String> withEntries, Permissions after) {
        var members = new TreeSet<>(before.poolsByMember().keySet());
        members.addAll(after.poolsByMember().keySet());
        members.removeAll(withEntries);
        var distinct = new HashMap<List<Object>, String>();
        for (var member : members) {
            distinct.putIfAbsent(
                    List.of(
                            member.startsWith("/vms/"),
                            before.poolsByMember().getOrDefault(member, List.of()),
                            after.poolsByMember().getOrDefault(member, List.of())),
                    member);
        }
        return distinct.values();
    }

    private Set<String> privileges(Permissions after) {
        var all = new TreeSet<>(before.namedPrivileges());
        all.addAll(after.namedPrivileges());
        return all;
    }

    private static boolean isAdministrative(String privilege) {
        return ADMINISTRATIVE.matcher(privilege).matches();
    }
}
