package org.quorate.access.users;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.access.UserConfig;

/**
 * Limits what a caller can do to accounts, which are users and tokens. There is one rule: the caller must be able to hand out every privilege that
 * a change affects. A change affects the privileges that an account gains or loses. If it takes control of an account, by creating or deleting
 * it or by changing its login or its tokens, it affects all privileges of that account.
 *
 * <p>The rule compares the effective privileges before and after, so the kind of change does not matter: joining or leaving a group, editing a
 * role, lifting {@code privsep}, or creating an account for which an ACL entry was left behind. It covers the administrative privileges of all
 * accounts, root access, and every gain of the caller's own user and tokens.
 *
 * @param caller id of the user or token that makes the change
 * @param before the permissions before the change
 * @param rootTokens the tokens with one of the {@link RootGrants}
 * @param pluginPrivileges the privileges that plugins declare
 */
record Delegation(String caller, Permissions before, Set<String> rootTokens, Set<String> pluginPrivileges) {
    static final String GRANT = "Permissions.Modify";

    private static final Pattern ADMINISTRATIVE =
            Pattern.compile("(?!Sys\\.Audit$)(Sys|User|Group|Realm|Permissions)\\..*");

    /** These privileges allow privileged containers and mounts. A token without the grant hands them out only if it has them. */
    private static final List<Privilege> NEAR_ROOT =
            List.of(new Privilege("Sys.Modify", "/"), new Privilege("Datastore.Allocate", "/storage"));

    private record Privilege(String name, String path) {
        boolean isHeld(Permissions version, String account) {
            return version.holds(account, name, path);
        }

        @Override
        public String toString() {
            return name + " on " + path;
        }
    }

    Delegation(String caller, Permissions before) {
        this(caller, before, Set.of());
    }

    Delegation(String caller, Permissions before, Set<String> rootTokens) {
        this(caller, before, rootTokens, Set.of());
    }

    /** Returns an administrative privilege of the user that the caller lacks. */
    Optional<String> privilegeBeyond(String user) {
        return new Comparison(before).privilegeProblem(user, true, Set::of);
    }

    /** Returns why the caller must not take control of one of the accounts. For changes outside {@code user.cfg}. */
    Optional<String> takeover(Collection<String> accounts) {
        var comparison = new Comparison(before);
        return first(
                accounts,
                account -> comparison
                        .privilegeProblem(account, true, Set::of)
                        .or(() -> comparison.rootAccessProblem(account, true, true)));
    }

    /** Returns a privilege that the change affects although the caller cannot hand it out. */
    Optional<String> escalation(Permissions after) {
        var changes = new AccountChanges(before, after);
        var comparison = new Comparison(after);
        return first(changes.accounts(), account -> {
            // A token does not gain control of its user through another token; that one is compared by itself.
            boolean controlled =
                    changes.isLoginChanged(account) || (!isOwn(account) && changes.hasChangedTokens(account));
            return comparison
                    .privilegeProblem(account, controlled, () -> changes.changedPaths(account))
                    .or(() ->
                            comparison.rootAccessProblem(account, controlled, controlled || changes.isEdited(account)))
                    .or(() -> comparison.demotionProblem(account, () -> changes.changedPaths(account)));
        });
    }

    private static <T> Optional<String> first(Collection<T> items, Function<T, Optional<String>> problem) {
        return items.stream().map(problem).flatMap(Optional::stream).findFirst();
    }

    private boolean isOwn(String account) {
        return UserConfig.userOf(account).equals(UserConfig.userOf(caller));
    }

    private boolean lacksGrant(String account) {
        return !UserConfig.userOf(account).equals(account) && !rootTokens.contains(account);
    }

    private boolean isRootEquivalent(Permissions version, String account) {
        return !lacksGrant(account) && version.holds(account, GRANT, "/");
    }

    /** A pool passes whole roles to its members, but built-in privileges of other areas mean nothing on a guest or storage. */
    private static boolean hasEffect(String privilege, String member) {
        return privilege.startsWith(member.startsWith("/vms/") ? "VM." : "Datastore.")
                || privilege.equals(GRANT)
                || !Roles.PRIVILEGES.contains(privilege);
    }

    /** Applies the rule to the accounts of one change. It remembers what they have in common, so that its cost follows the size of the file. */
    private final class Comparison {
        private final Permissions after;
        private final ComparedPaths paths;
        private final Set<String> privileges = new TreeSet<>(pluginPrivileges);
        private final Set<String> administrative = new TreeSet<>();
        private final Map<String, Boolean> superiorSubjects = new HashMap<>();
        private final Map<String, Set<String>> lackingByRoot = new HashMap<>();
        private final Map<String, Predicate<String>> handedOutByPath = new HashMap<>();
        private final Set<List<Object>> comparedProfiles = new HashSet<>();
        private final boolean grantsEverything = before.holds(caller, GRANT, "/");
        private final boolean isLimitedToken =
                !UserConfig.userOf(caller).equals(caller) && !isRootEquivalent(before, caller);
        private final List<Privilege> withheld = NEAR_ROOT.stream()
                .filter(privilege -> lacksGrant(caller) && !privilege.isHeld(before, caller))
                .toList();

        Comparison(Permissions after) {
            this.after = after;
            paths = new ComparedPaths(caller, before, after);
            privileges.addAll(before.namedPrivileges());
            privileges.addAll(after.namedPrivileges());
            privileges.stream().filter(ADMINISTRATIVE.asMatchPredicate()).forEach(administrative::add);
        }

        Optional<String> privilegeProblem(String account, boolean controlled, Supplier<Set<String>> changedPaths) {
            if (grantsEverything
                    || !(isOwn(account) || mayBeSuperior(account))
                    || !comparedProfiles.add(
                            List.of(isOwn(account), controlled, before.profile(account), after.profile(account)))) {
                return Optional.empty();
            }
            // A group counts in full, even where the member's own ACL entries override it for now.
            var joined = new TreeSet<>(after.groupsOf(account));
            if (before.exists(account)) {
                before.groupsOf(account).forEach(joined::remove);
            }
            return first(
                    paths.select(account, controlled ? paths.scopeOf(account) : changedPaths.get()),
                    path -> problemOn(path, account, controlled, joined));
        }

        private Optional<String> problemOn(String path, String account, boolean controlled, Set<String> joined) {
            var had = before.held(account, path);
            var has = after.held(account, path);
            var offered =
                    joined.stream().map(group -> after.granted(group, path)).toList();
            for (var privilege : isOwn(account) ? privileges : administrative) {
                boolean affected = had.test(privilege)
                        ? administrative.contains(privilege) && (controlled || !has.test(privilege))
                        : has.test(privilege) || offered.stream().anyMatch(group -> group.test(privilege));
                if (affected && isLacking(privilege, path)) {
                    var verb = !had.test(privilege) ? " would gain " : has.test(privilege) ? " has " : " would lose ";
                    return Optional.of(
                            account + verb + new Privilege(privilege, path) + ", which " + caller + " lacks");
                }
            }
            return Optional.empty();
        }

        private boolean isLacking(String privilege, String path) {
            return (!paths.isMember(path) || hasEffect(privilege, path))
                    && !handedOutByPath.computeIfAbsent(path, this::handedOut).test(privilege);
        }

        private Predicate<String> handedOut(String path) {
            return Permissions.withThoseAbove(path).stream().anyMatch(above -> before.holds(caller, GRANT, above))
                    ? _ -> true
                    : before.held(caller, path);
        }

        /** Returns whether any ACL entry offers the account an administrative privilege that the caller cannot hand out. */
        private boolean mayBeSuperior(String account) {
            return UserConfig.userOf(account).equals(UserConfig.ROOT)
                    || Stream.of(before, after)
                            .flatMap(version -> version.subjectsOf(account).stream())
                            .anyMatch(subject -> superiorSubjects.computeIfAbsent(subject, this::hasSuperiorEntry));
        }

        private boolean hasSuperiorEntry(String subject) {
            return Stream.of(before, after)
                    .anyMatch(version -> version.entriesOf(subject).values().stream()
                            .flatMap(Set::stream)
                            .anyMatch(rule -> lackingByRoot.computeIfAbsent(rule.path(), this::lackingWithin).stream()
                                    .anyMatch(privilege -> Roles.has(rule.role(), version.roles(), privilege))));
        }

        private Set<String> lackingWithin(String root) {
            var within = paths.selectForCaller(root);
            return administrative.stream()
                    .filter(privilege -> within.stream().anyMatch(path -> isLacking(privilege, path)))
                    .collect(Collectors.toSet());
        }

        /**
         * A token cannot hand out root access unless it has root access: it could log in as a user that it has created. The grant counts even
         * while the ACL gives its token nothing.
         */
        Optional<String> rootAccessProblem(String account, boolean controlled, boolean edited) {
            if (!isLimitedToken) {
                return Optional.empty();
            }
            boolean wasRoot = isRootEquivalent(before, account);
            if (wasRoot != isRootEquivalent(after, account)) {
                return needsGrant(" to change whether " + account + " has " + new Privilege(GRANT, "/"));
            }
            if (wasRoot && edited) {
                return needsGrant(", because " + account + " is root-equivalent");
            }
            if (controlled && rootTokens.contains(account) && !account.equals(caller)) {
                return needsGrant(", because " + account + " has it");
            }
            return first(withheld, privilege -> {
                boolean had = privilege.isHeld(before, account);
                if (had != privilege.isHeld(after, account)) {
                    return needsGrant(" to change whether " + account + " has " + privilege);
                }
                return had && controlled ? needsGrant(", because " + account + " has " + privilege) : Optional.empty();
            });
        }

        /** An ACL entry below {@code /} replaces what an administrator inherits, and can keep the administrator from removing that entry. */
        Optional<String> demotionProblem(String account, Supplier<Set<String>> changedPaths) {
            if (!isLimitedToken || !isRootEquivalent(before, account)) {
                return Optional.empty();
            }
            return first(
                    paths.select(account, changedPaths.get()),
                    path -> privileges.stream()
                            .filter(before.held(account, path)
                                    .and(after.held(account, path).negate()))
                            .findFirst()
                            .flatMap(lost -> needsGrant(" to take " + new Privilege(lost, path) + " from " + account
                                    + ", which is root-equivalent")));
        }

        private Optional<String> needsGrant(String reason) {
            return Optional.of(caller + " needs the grant root-access" + reason);
        }
    }
}
