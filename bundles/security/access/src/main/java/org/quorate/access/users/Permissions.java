package org.quorate.access.users;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.access.UserConfig.Rule;

/** Indexes one version of {@code user.cfg}, and evaluates its ACL. The cost of one check does not grow with the file. Immutable. */
class Permissions {
    /** Appended to a path, stands for the paths below it that have no ACL entry of their own. */
    static final String BELOW = "/*";

    private static final List<String> TOP_LEVEL =
            List.of("/", "/access", "/access/groups", "/nodes", "/pool", "/sdn", "/storage", "/vms");

    private final Map<String, Account> users = new HashMap<>();
    private final Map<String, Token> tokens = new HashMap<>();
    private final Map<String, Set<String>> roles;
    private final Set<String> namedPrivileges = new TreeSet<>(Roles.PRIVILEGES);
    private final UserConfig config;
    private final List<Rule> rules;
    private final Map<String, NavigableMap<String, Set<Rule>>> rulesBySubject = new HashMap<>();

    /** The groups of each user, as ACL entries name them. */
    private final Map<String, List<String>> groupsByUser = new HashMap<>();

    /** The ACL paths of the pools of each guest and storage, by the member's ACL path. */
    private final Map<String, List<String>> poolsByMember = new HashMap<>();

    /**
     * Whoever may log in.
     *
     * @param expires seconds since the epoch; 0: never
     * @param keys second factors; empty if there are none
     */
    record Account(boolean enabled, long expires, String keys) {
        boolean isActive(long nowSeconds) {
            return enabled && (expires == 0 || nowSeconds < expires);
        }
    }

    /**
     * Whoever has a secret instead of a password.
     *
     * @param separate whether it has permissions of its own, and at most those of its user
     */
    record Token(long expires, boolean separate) {
        boolean isActive(long nowSeconds) {
            return expires == 0 || nowSeconds < expires;
        }
    }

    Permissions(UserConfig config) {
        this.config = config;
        config.entries(Kind.USER)
                .forEach((id, fields) -> users.put(
                        id,
                        new Account(
                                "1".equals(fields.get("enable")),
                                seconds(fields.get("expire")),
                                fields.getOrDefault("keys", ""))));
        config.entries(Kind.TOKEN)
                .forEach((id, fields) ->
                        tokens.put(id, new Token(seconds(fields.get("expire")), !"0".equals(fields.get("privsep")))));
        lists(config.entries(Kind.GROUP), "users")
                .forEach((group, members) -> members.forEach(user -> groupsByUser
                        .computeIfAbsent(user, _ -> new ArrayList<>())
                        .add(UserConfig.GROUP + group)));
        roles = lists(config.entries(Kind.ROLE), "privs");
        roles.values().forEach(namedPrivileges::addAll);
        rules = config.rules();
        rules.forEach(rule -> rulesBySubject
                .computeIfAbsent(rule.subject(), _ -> new TreeMap<>())
                .computeIfAbsent(rule.path(), _ -> new HashSet<>())
                .add(rule));
        for (var pool : config.pools().values()) {
            pool.memberPaths()
                    .forEach(member -> poolsByMember
                            .computeIfAbsent(member, _ -> new ArrayList<>())
                            .add(Pool.pathOf(pool.name())));
        }
    }

    static Permissions of(String file) {
        return new Permissions(UserConfig.parse(file));
    }

    UserConfig config() {
        return config;
    }

    /** Returns the ACL entries in file order. */
    List<Rule> rules() {
        return rules;
    }

    /** Returns the users by id, such as {@code joe@pve}. */
    Map<String, Account> users() {
        return users;
    }

    /** Returns the tokens by id, such as {@code joe@pve!monitor}. */
    Map<String, Token> tokens() {
        return tokens;
    }

    /** Returns the privileges of the roles that the file defines. */
    Map<String, Set<String>> roles() {
        return roles;
    }

    private static Map<String, Set<String>> lists(Map<String, Map<String, String>> entries, String field) {
        var lists = new HashMap<String, Set<String>>();
        entries.forEach((id, fields) -> lists.put(id, UserConfig.words(fields.getOrDefault(field, ""))));
        return lists;
    }

    /** An end that cannot be read has passed. */
    private static long seconds(@Nullable String text) {
        try {
            return text == null || text.isEmpty() ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 1;
        }
    }

    boolean exists(String principal) {
        return users.containsKey(UserConfig.userOf(principal))
                && (users.containsKey(principal) || tokens.containsKey(principal));
    }

    /** Returns whether the principal is a token that is limited to its own ACL entries. */
    boolean isSeparate(String principal) {
        var token = tokens.get(principal);
        return token != null && token.separate();
    }

    /** Returns whether a user or token has a privilege. A token never has more than its user. */
    boolean holds(String principal, String privilege, String path) {
        return held(principal, path).test(privilege);
    }

    /** Returns a test for the privileges of a user or token on a path. */
    Predicate<String> held(String principal, String path) {
        if (!exists(principal)) {
            return _ -> false;
        }
        var user = UserConfig.userOf(principal);
        Predicate<String> ofUser = user.equals(UserConfig.ROOT) ? _ -> true : granted(user, path);
        return isSeparate(principal) ? ofUser.and(granted(principal, path)) : ofUser;
    }

    /** Returns the ACL paths of the pools of each guest and storage, by the member's ACL path. */
    Map<String, List<String>> poolsByMember() {
        return poolsByMember;
    }

    /** Returns the privileges that any role names. */
    Set<String> namedPrivileges() {
        return namedPrivileges;
    }

    /** Returns the privileges of a user or token on a path, each with whether it also applies below. */
    Map<String, Boolean> privileges(String principal, String path, Set<String> pluginPrivileges) {
        var here = held(principal, path);
        var below = held(principal, path + BELOW);
        var privileges = new TreeMap<String, Boolean>();
        Stream.concat(namedPrivileges.stream(), pluginPrivileges.stream())
                .filter(here)
                .forEach(privilege -> privileges.put(privilege, below.test(privilege)));
        return privileges;
    }

    /** Returns the privileges of a user or token on the top-level paths, the paths of ACL entries and the members of pools. */
    Map<String, Map<String, Boolean>> privileges(String principal, Set<String> pluginPrivileges) {
        var paths = new TreeSet<>(TOP_LEVEL);
        paths.addAll(poolsByMember.keySet());
        rules.stream().map(Rule::path).filter(path -> path.startsWith("/")).forEach(paths::add);
        var all = new TreeMap<String, Map<String, Boolean>>();
        paths.forEach(path -> all.put(path, privileges(principal, path, pluginPrivileges)));
        all.values().removeIf(Map::isEmpty);
        return all;
    }

    /** Returns the groups of a user, as ACL entries name them. A token has none. */
    List<String> groupsOf(String user) {
        return groupsByUser.getOrDefault(user, List.of());
    }

    /** Returns the subjects whose ACL entries determine the privileges of a user or token. */
    Set<String> subjectsOf(String principal) {
        var user = UserConfig.userOf(principal);
        var subjects = new HashSet<>(groupsOf(user));
        subjects.add(user);
        subjects.add(principal);
        return subjects;
    }

    /** Returns the ACL entries of a user, token or group by path. */
    NavigableMap<String, Set<Rule>> entriesOf(String subject) {
        return rulesBySubject.getOrDefault(subject, Collections.emptyNavigableMap());
    }

    /** Returns a value that is equal for two users or tokens only if they have the same privileges for the same reasons. */
    Object profile(String principal) {
        var user = UserConfig.userOf(principal);
        boolean isIndividual = user.equals(UserConfig.ROOT)
                || rulesBySubject.containsKey(user)
                || rulesBySubject.containsKey(principal);
        return isIndividual
                ? principal
                : List.of(exists(principal), isSeparate(principal), user.equals(principal), groupsOf(user));
    }

    /**
     * Returns a test for the privileges that the entries nearest to the path grant. A subject's own entries beat those of its groups. A member of
     * a pool also gets the roles on the pool. {@code NoAccess} on either side cancels both.
     */
    Predicate<String> granted(String subject, String path) {
        var normal = UserConfig.normalize(path);
        var found = new TreeSet<>(rolesAt(subject, normal));
        poolsByMember.getOrDefault(normal, List.of()).forEach(pool -> found.addAll(rolesAt(subject, pool)));
        return privilege ->
                !found.contains(Roles.NO_ACCESS) && found.stream().anyMatch(role -> Roles.has(role, roles, privilege));
    }

    private Set<String> rolesAt(String subject, String path) {
        var present = Set.<String>of();
        for (var above : withThoseAbove(path)) {
            present = replace(present, roles(groupsOf(subject), above, above.equals(path)));
            present = replace(present, roles(List.of(subject), above, above.equals(path)));
        }
        return present;
    }

    /** Entries with only unknown roles replace the inherited roles, as in release 0.1.0, but do not lift {@code NoAccess}. */
    private Set<String> replace(Set<String> inherited, Set<String> nearer) {
        boolean isKnown = nearer.stream().anyMatch(role -> Roles.KNOWN.containsKey(role) || roles.containsKey(role));
        return nearer.isEmpty() || (!isKnown && inherited.contains(Roles.NO_ACCESS)) ? inherited : nearer;
    }

    private Set<String> roles(List<String> subjects, String path, boolean itself) {
        var found = new TreeSet<String>();
        for (var subject : subjects) {
            for (var rule : entriesOf(subject).getOrDefault(path, Set.of())) {
                if (rule.propagates() || itself) {
                    found.add(rule.role());
                }
            }
        }
        return found;
    }

    /** {@code /}, {@code /nodes}, {@code /nodes/n1}. */
    static List<String> withThoseAbove(String path) {
        var paths = new ArrayList<>(List.of("/"));
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            paths.add(path.substring(0, slash));
        }
        if (path.length() > 1) {
            paths.add(path);
        }
        return paths;
    }
}
