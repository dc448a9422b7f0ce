package org.quorate.access.users;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;
import org.quorate.input.Excerpt;
import org.quorate.pve.formats.AclPaths;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.pve.formats.Spelling;
import org.quorate.spi.files.FileProblem;

/** Checks one version of {@code user.cfg}. Messages quote only names and paths, because other fields may hold second-factor keys. */
final class UserConfigProblems {
    private static final List<String> TYPES = List.of("user", "token", "group", "role", "pool", "acl");
    private static final Pattern USER = Pattern.compile(UserConfig.ANY_USER_ID);
    private static final Pattern TOKEN = Pattern.compile(UserConfig.ANY_USER_ID + "!" + UserConfig.NAME);
    private static final String POOL_PATH = "/pool/";
    private static final int ACL_FIELDS = 5;
    private static final int MAX_NAME_CHARS = 80;

    /** Bounds the time of a check, because a suggestion compares a name with all others. */
    private static final int MAX_SUGGESTIONS = 20;

    private final Set<String> pluginPrivileges;
    private final Set<String> knownPrivileges = new TreeSet<>(Roles.PRIVILEGES);
    private final Set<String> users;
    private final Set<String> tokens;
    private final Set<String> groups;
    private final Set<String> roles = new TreeSet<>(Roles.KNOWN.keySet());
    private final SortedMap<String, Pool> pools;
    private final Map<Long, String> poolsByGuest = new HashMap<>();
    private final Map<String, Integer> definitions = new HashMap<>();
    private final List<FileProblem> problems = new ArrayList<>();
    private int number;

    UserConfigProblems(String text, Set<String> pluginPrivileges) {
        this.pluginPrivileges = pluginPrivileges;
        knownPrivileges.addAll(pluginPrivileges);
        var file = UserConfig.parse(text);
        users = file.entries(Kind.USER).keySet();
        tokens = file.entries(Kind.TOKEN).keySet();
        groups = file.entries(Kind.GROUP).keySet();
        roles.addAll(file.entries(Kind.ROLE).keySet());
        pools = file.pools();
        pools.forEach((name, pool) -> pool.guests().forEach(guest -> poolsByGuest.put(guest, name)));
    }

    /** Returns the problems of the file's lines. Call it once. */
    List<FileProblem> find(List<String> lines) {
        for (var line : lines) {
            number++;
            if (!AccountFileCheck.isSkipped(line)) {
                check(line);
            }
        }
        return List.copyOf(problems);
    }

    private void check(String line) {
        var fields = Arrays.stream(line.split(":", -1)).map(String::strip).toList();
        var type = fields.getFirst();
        if (!TYPES.contains(type) || fields.size() == 1) {
            report("the line is ignored: it must begin with user:, token:, group:, role:, pool: or acl:"
                    + hint(type, TYPES));
        } else if (type.equals("acl")) {
            checkLength(fields, ACL_FIELDS);
            checkAcl(line, fields);
        } else {
            var kind = Kind.valueOf(type.toUpperCase(Locale.ROOT));
            checkLength(fields, kind.fields().size() + 2);
            var id = fields.get(1);
            var earlier = definitions.put(type + ":" + id, number);
            if (earlier != null) {
                report(type + " " + quote(id) + " is defined again, so line " + earlier + " is ignored; keep one line");
            }
            checkEntry(kind, id, UserConfig.parse(line).entries(kind).getOrDefault(id, Map.of()));
        }
    }

    private void checkLength(List<String> fields, int length) {
        var rest = fields.size() > length ? String.join("", fields.subList(length, fields.size())) : "";
        if (!rest.isEmpty()) {
            report("the text after field " + length + " is ignored; remove it, or write a colon within a field as %3A"
                    + InvisibleCharacters.hint(rest));
        }
    }

    private void checkEntry(Kind kind, String id, Map<String, String> values) {
        switch (kind) {
            case USER -> {
                if (!USER.matcher(id).matches()) {
                    report("user " + quote(id) + " cannot log in; write NAME@REALM" + InvisibleCharacters.hint(id));
                }
                checkFlag("enable", values.getOrDefault("enable", ""), "user " + quote(id) + " is disabled");
                checkExpiry(id, values);
            }
            case TOKEN -> {
                if (TOKEN.matcher(id).matches()) {
                    checkExists("user", UserConfig.userOf(id), users, "its token is refused");
                } else {
                    report("the token is refused; write its ID as USER@REALM!NAME" + InvisibleCharacters.hint(id));
                }
                checkFlag("privsep", values.getOrDefault("privsep", ""), "the token is limited to its own ACL entries");
                checkExpiry(UserConfig.userOf(id), values);
            }
            case GROUP -> {
                checkName("group", id);
                list(values, "users").forEach(user -> checkExists("user", user, users, "the membership has no effect"));
            }
            case ROLE -> checkRole(id, list(values, "privs"));
            case POOL -> checkPool(id, list(values, "vms"), list(values, "storages"));
        }
    }

    private void checkName(String kind, String id) {
        if (!id.matches("[A-Za-z0-9._-]+")) {
            report(kind + " name " + quote(id) + " must consist of letters, digits, dots, hyphens and underscores"
                    + InvisibleCharacters.hint(id));
        }
    }

    private void checkFlag(String name, String value, String consequence) {
        if (!value.equals("0") && !value.equals("1")) {
            report(name + " must be 0 or 1, so " + consequence + InvisibleCharacters.hint(value));
        }
    }

    private void checkExpiry(String user, Map<String, String> values) {
        var value = values.getOrDefault("expire", "");
        if (!value.matches("\\+?[0-9]{0,18}") || value.equals("+")) {
            report("expire must be 0 or seconds since 1970, so this entry of " + quote(user) + " has expired"
                    + InvisibleCharacters.hint(value));
        }
    }

    private void checkRole(String id, Set<String> privileges) {
        checkName("role", id);
        if (Roles.isReserved(id)) {
            report("role " + id + " is built in, so this definition is ignored; remove or rename it");
        } else if (Roles.KNOWN.containsKey(id)) {
            report("this definition replaces the built-in role " + id
                    + "; rename it, or remove the line to use the built-in role");
        }
        for (var privilege : privileges) {
            if (!knownPrivileges.contains(privilege) && !isOfPlugin(privilege)) {
                report("privilege " + quote(privilege) + " is unknown and grants nothing built in"
                        + remedy(privilege, knownPrivileges, "remove it, or install the plugin that declares it"));
            }
        }
    }

    /** A plugin may be absent or declare nothing, so a well-formed name in an area of its own is accepted. */
    private boolean isOfPlugin(String privilege) {
        var area = privilege.substring(0, privilege.indexOf('.') + 1);
        return privilege.matches(PluginPrivileges.NAME)
                && knownPrivileges.stream().noneMatch(known -> known.regionMatches(true, 0, area, 0, area.length()))
                && Spelling.nearest(privilege, knownPrivileges).isEmpty();
    }

    private void checkPool(String id, Set<String> guests, Set<String> storages) {
        if (!pools.containsKey(id)) {
            report("pool " + quote(id)
                    + " is ignored; use up to three names of letters, digits, dots, hyphens and underscores, separated by slashes"
                    + InvisibleCharacters.hint(id));
            return;
        }
        if (id.contains("/")) {
            checkExists(
                    "pool",
                    id.substring(0, id.lastIndexOf('/')),
                    pools.keySet(),
                    "pool " + quote(id) + " has no parent");
        }
        for (var guest : guests) {
            var owner = guest.matches(Pool.GUEST) ? poolsByGuest.getOrDefault(Long.valueOf(guest), id) : null;
            if (owner == null) {
                report("member " + quote(guest) + " is ignored; a guest ID is a number"
                        + InvisibleCharacters.hint(guest));
            } else if (!owner.equals(id)) {
                report("member " + guest + " is ignored because it belongs to pool " + quote(owner)
                        + "; list it in one pool");
            }
        }
        storages.stream()
                .filter(storage -> !storage.matches(Pool.STORAGE))
                .forEach(storage -> report("member " + quote(storage)
                        + " is ignored; a storage name begins with a letter" + InvisibleCharacters.hint(storage)));
    }

    private void checkAcl(String line, List<String> fields) {
        if (UserConfig.parse(line).rules().isEmpty()) {
            report("the line is ignored; write acl:PROPAGATE:PATH:USERS:ROLES:");
            return;
        }
        checkFlag("propagate", fields.get(1), "the entry does not apply below its path");
        checkPath(UserConfig.normalize(fields.get(2)));
        var consequence = "its ACL entry has no effect";
        for (var subject : UserConfig.words(fields.get(3))) {
            if (subject.startsWith(UserConfig.GROUP)) {
                checkExists("group", subject.substring(1), groups, consequence);
            } else if (subject.contains(UserConfig.TOKEN)) {
                checkExists("token", subject, tokens, consequence);
            } else {
                checkExists("user", subject, users, consequence);
            }
        }
        UserConfig.words(fields.get(4))
                .forEach(role ->
                        checkExists("role", role, roles, "it grants nothing, but still replaces inherited roles"));
    }

    private void checkPath(String path) {
        var problem = AclPaths.problem(path, pluginPrivileges);
        if (problem.isPresent()) {
            report("path " + quote(path) + " " + problem.get());
        } else if (path.startsWith(POOL_PATH)) {
            checkExists("pool", path.substring(POOL_PATH.length()), pools.keySet(), "the ACL entry reaches no member");
        }
    }

    private void checkExists(String kind, String name, Set<String> known, String consequence) {
        if (!known.contains(name)) {
            report(kind + " " + quote(name) + " does not exist, so " + consequence
                    + remedy(name, known, "define it or remove the name"));
        }
    }

    private String remedy(String name, Collection<String> known, String otherwise) {
        var hint = hint(name, known);
        return hint.isEmpty() ? "; " + otherwise : hint;
    }

    private String hint(String name, Collection<String> known) {
        var invisible = InvisibleCharacters.hint(name);
        return !invisible.isEmpty() || known.contains(name) || problems.size() >= MAX_SUGGESTIONS
                ? invisible
                : Spelling.hint(name, known);
    }

    private static Set<String> list(Map<String, String> values, String field) {
        return UserConfig.words(values.getOrDefault(field, ""));
    }

    private static String quote(String name) {
        return "'" + Excerpt.of(name, MAX_NAME_CHARS) + "'";
    }

    private void report(String message) {
        problems.add(FileProblem.warning(number, message));
    }
}
