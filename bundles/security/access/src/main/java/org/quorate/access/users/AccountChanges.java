package org.quorate.access.users;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.UserConfig.Rule;

/** The differences between two versions of {@code user.cfg}, by account. An account is a user or a token. Not thread safe. */
final class AccountChanges {
    private final Permissions before;
    private final Permissions after;
    private final Set<String> changedLogins = new HashSet<>();
    private final Set<String> ownersOfChangedTokens = new HashSet<>();
    private final Set<String> edited = new HashSet<>();
    private final Set<String> changedRoles;
    private final Map<String, Set<String>> changedPathsBySubject = new HashMap<>();

    AccountChanges(Permissions before, Permissions after) {
        this.before = before;
        this.after = after;
        changedRoles = different(Permissions::roles);
        changedLogins.addAll(different(Permissions::users));
        edited.addAll(different(version -> version.config().entries(Kind.USER)));
        for (var token : different(version -> version.config().entries(Kind.TOKEN))) {
            changedLogins.add(token);
            ownersOfChangedTokens.add(UserConfig.userOf(token));
        }
        var lastingGroups = new HashSet<>(before.config().entries(Kind.GROUP).keySet());
        lastingGroups.retainAll(after.config().entries(Kind.GROUP).keySet());
        for (var user : after.users().keySet()) {
            if (inOneOf(Set.copyOf(before.groupsOf(user)), Set.copyOf(after.groupsOf(user))).stream()
                    .anyMatch(group -> lastingGroups.contains(group.substring(UserConfig.GROUP.length())))) {
                edited.add(user);
            }
        }
    }

    private Set<String> different(Function<Permissions, Map<String, ?>> part) {
        var old = part.apply(before);
        var next = part.apply(after);
        var ids = new HashSet<>(old.keySet());
        ids.addAll(next.keySet());
        ids.removeIf(id -> Objects.equals(old.get(id), next.get(id)));
        return ids;
    }

    private static <T> Set<T> inOneOf(Set<T> first, Set<T> second) {
        var items = new HashSet<>(first);
        items.addAll(second);
        items.removeIf(item -> first.contains(item) && second.contains(item));
        return items;
    }

    /** Returns the accounts of both versions. */
    SortedSet<String> accounts() {
        var accounts = new TreeSet<String>();
        for (var version : List.of(before, after)) {
            accounts.addAll(version.users().keySet());
            accounts.addAll(version.tokens().keySet());
        }
        return accounts;
    }

    /** Returns whether the account appears or disappears, or the conditions of its login change. Those of a user also apply to its tokens. */
    boolean isLoginChanged(String account) {
        return changedLogins.contains(account) || changedLogins.contains(UserConfig.userOf(account));
    }

    /** Returns whether a token of the user is created, changed or deleted. */
    boolean hasChangedTokens(String user) {
        return ownersOfChangedTokens.contains(user);
    }

    /** Returns whether any attribute of the user changes, including its description and its groups. */
    boolean isEdited(String user) {
        return edited.contains(user);
    }

    /** Returns the paths on which the ACL entries that apply to the account, or their roles, differ. */
    Set<String> changedPaths(String account) {
        var paths = new HashSet<String>();
        var old = before.subjectsOf(account);
        var next = after.subjectsOf(account);
        for (var group : inOneOf(old, next)) {
            paths.addAll(before.entriesOf(group).keySet());
            paths.addAll(after.entriesOf(group).keySet());
        }
        next.forEach(subject -> paths.addAll(changedPathsBySubject.computeIfAbsent(subject, this::compareEntries)));
        return paths;
    }

    private Set<String> compareEntries(String subject) {
        var paths = different(version -> version.entriesOf(subject));
        after.entriesOf(subject).values().stream()
                .flatMap(Set::stream)
                .filter(rule -> changedRoles.contains(rule.role()))
                .map(Rule::path)
                .forEach(paths::add);
        return paths;
    }
}
