package org.quorate.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The content of {@code user.cfg}: lines of colon-separated fields, where the first field is the line's type. Unknown
 * lines are preserved. Immutable.
 */
public final class UserConfig {
    /** The superuser, which exists without an entry. */
    public static final String ROOT = "root@pam";

    /** Prefix that distinguishes a group from a user or token. */
    public static final String GROUP = "@";

    /** Separator between a user ID and a token name. */
    public static final String TOKEN = "!";

    /** Regular expression for one part of an ID. */
    public static final String NAME = "[^\\s\\p{Z}\\p{C}:/@!,;=]{1,64}";

    /** Regular expression for a user ID. */
    public static final String USER_ID = NAME + "@" + NAME;

    /**
     * Regular expression for a user ID whose name may contain {@code @}, as in {@code ann@example.org@pve}. The realm
     * follows the last one.
     */
    public static final String ANY_USER_ID = "(?!@)[^\\s\\p{Z}\\p{C}:/!,;=]{1,64}@" + NAME;

    private static final String RULE = "acl";
    private static final Map<String, String> FIELDS_OF_ROOT = Map.of("enable", "1", "expire", "0");

    private final List<String> lines;

    /** The type of an entry. */
    public enum Kind {
        /** A user, with an ID such as {@code joe@pve}. */
        USER("enable", "expire", "firstname", "lastname", "email", "comment", "keys"),
        /** A group, identified by name. */
        GROUP("users", "comment"),
        /** A role, identified by name. */
        ROLE("privs"),
        /** An API token, with an ID such as {@code joe@pve!monitor}. */
        TOKEN("expire", "privsep", "comment"),
        /** A pool of guests and storages that are managed together, identified by name. */
        POOL("comment", "vms", "storages");

        private final List<String> fields;

        Kind(String... fields) {
            this.fields = List.of(fields);
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * An ACL entry, which grants a role on a path.
     *
     * @param propagates whether the entry also applies below the path
     * @param subject a user, a token, or a group with the prefix {@code @}
     */
    public record Rule(boolean propagates, String path, String subject, String role) {
        /** Normalizes the path. */
        public Rule {
            path = normalize(path);
        }
    }

    /** Returns an ACL path without doubled and trailing slashes. */
    public static String normalize(String path) {
        var single = path.contains("//") ? path.replaceAll("/+", "/") : path;
        return single.length() > 1 && single.endsWith("/") ? single.substring(0, single.length() - 1) : single;
    }

    /** Returns the user to whom a token belongs; for a user, the user itself. */
    public static String userOf(String userOrToken) {
        int mark = userOrToken.indexOf(TOKEN);
        return mark < 0 ? userOrToken : userOrToken.substring(0, mark);
    }

    /** Returns the name of a user's realm. */
    public static String realmOf(String user) {
        return user.substring(user.lastIndexOf('@') + 1);
    }

    private UserConfig(List<String> lines) {
        this.lines = List.copyOf(lines);
    }

    /** Parses any text. Invalid lines grant nothing. */
    public static UserConfig parse(String text) {
        return new UserConfig(text.replaceFirst("^\uFEFF", "").lines().toList());
    }

    /** Returns the content of the file. */
    public String text() {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String[] fields(String line) {
        return Arrays.stream(line.strip().split(":", -1)).map(String::strip).toArray(String[]::new);
    }

    /** Returns all entries of a type by ID, each with its fields by name. An omitted field is empty. */
    public SortedMap<String, Map<String, String>> entries(Kind kind) {
        var entries = new TreeMap<String, Map<String, String>>();
        if (kind == Kind.USER) {
            entries.put(ROOT, complete(kind, FIELDS_OF_ROOT));
        }
        for (var line : lines) {
            var fields = fields(line);
            if (fields.length > 1 && fields[0].equals(kind.word())) {
                var values = new LinkedHashMap<String, String>();
                for (int i = 0; i < kind.fields.size(); i++) {
                    values.put(kind.fields.get(i), i + 2 < fields.length ? decoded(fields[i + 2]) : "");
                }
                entries.put(fields[1], values);
            }
        }
        return entries;
    }

    private static Map<String, String> complete(Kind kind, Map<String, String> values) {
        var all = new LinkedHashMap<String, String>();
        kind.fields.forEach(name -> all.put(name, values.getOrDefault(name, "")));
        return all;
    }

    /** Returns the ACL entries in file order. */
    public List<Rule> rules() {
        return lines.stream().flatMap(line -> rules(line).stream()).toList();
    }

    private static List<Rule> rules(String line) {
        var fields = fields(line);
        var rules = new ArrayList<Rule>();
        if (fields.length > 4 && fields[0].equals(RULE)) {
            for (var subject : words(fields[3])) {
                for (var role : words(fields[4])) {
                    rules.add(new Rule(fields[1].equals("1"), fields[2], subject, role));
                }
            }
        }
        return rules;
    }

    /** Splits a list field into its items. */
    public static Set<String> words(String field) {
        var words = new TreeSet<>(Arrays.asList(field.split("[,;\\s]+")));
        words.remove("");
        return words;
    }

    // ---- edits

    /** Returns a copy with an entry added or replaced. Omitted fields are empty. */
    public UserConfig with(Kind kind, String id, Map<String, String> values) {
        var fields = complete(kind, values).values().stream()
                .map(UserConfig::encoded)
                .collect(Collectors.joining(":"));
        return with(line -> isOf(line, kind, id), List.of(kind.word() + ":" + id + ":" + fields + ":"));
    }

    private static boolean isOf(String line, Kind kind, String id) {
        var fields = fields(line);
        return fields.length > 1 && fields[0].equals(kind.word()) && fields[1].equals(id);
    }

    private UserConfig with(Predicate<String> replaced, Collection<String> added) {
        var next = new ArrayList<String>();
        boolean isAdded = false;
        for (var line : lines) {
            if (!replaced.test(line)) {
                next.add(line);
            } else if (!isAdded) {
                next.addAll(added);
                isAdded = true;
            }
        }
        if (!isAdded) {
            next.addAll(added);
        }
        return new UserConfig(next);
    }

    /** Returns a copy without an entry and its ACL entries, tokens and group memberships. */
    public UserConfig without(Kind kind, String id) {
        var subject = kind == Kind.GROUP ? GROUP + id : id;
        var next = with(line -> isOf(line, kind, id), List.of())
                .withRules(rule -> !(kind == Kind.ROLE ? rule.role() : rule.subject()).equals(subject));
        if (kind == Kind.USER) {
            for (var token : next.entries(Kind.TOKEN).keySet()) {
                next = token.startsWith(id + TOKEN) ? next.without(Kind.TOKEN, token) : next;
            }
            next = next.inGroups(id, Set.of());
        }
        return next;
    }

    /** Returns a copy in which a user belongs to exactly these groups. Unknown groups are ignored. */
    public UserConfig inGroups(String user, Set<String> groups) {
        var next = this;
        for (var group : entries(Kind.GROUP).entrySet()) {
            var members = words(group.getValue().getOrDefault("users", ""));
            boolean changes = groups.contains(group.getKey()) ? members.add(user) : members.remove(user);
            if (changes) {
                var fields = new LinkedHashMap<>(group.getValue());
                fields.put("users", String.join(",", members));
                next = next.with(Kind.GROUP, group.getKey(), fields);
            }
        }
        return next;
    }

    /** Returns a copy with an ACL entry added. An entry that differs only in propagation is replaced. */
    public UserConfig with(Rule rule) {
        var next = without(rule).lines;
        var all = new ArrayList<>(next);
        all.add(line(rule));
        return new UserConfig(all);
    }

    /** Returns a copy without an ACL entry, regardless of its propagation. */
    public UserConfig without(Rule rule) {
        return withRules(other -> !(other.path().equals(rule.path())
                && other.subject().equals(rule.subject())
                && other.role().equals(rule.role())));
    }

    /** Filters the ACL. A line that is kept only in part is rewritten as one line per entry. */
    private UserConfig withRules(Predicate<Rule> stays) {
        var next = new ArrayList<String>();
        for (var line : lines) {
            var rules = rules(line);
            if (rules.stream().allMatch(stays)) {
                next.add(line);
            } else {
                rules.stream().filter(stays).map(UserConfig::line).forEach(next::add);
            }
        }
        return new UserConfig(next);
    }

    private static String line(Rule rule) {
        return "%s:%d:%s:%s:%s:".formatted(RULE, rule.propagates() ? 1 : 0, rule.path(), rule.subject(), rule.role());
    }

    // ---- field encoding

    private static String decoded(String field) {
        try {
            return field.contains("%") ? URLDecoder.decode(field.replace("+", "%2B"), UTF_8) : field;
        } catch (IllegalArgumentException e) {
            return field; // edited manually, with an unescaped percent sign
        }
    }

    /** Percent-encodes field separators, control characters and non-ASCII bytes. */
    private static String encoded(String value) {
        var text = new StringBuilder();
        for (byte next : value.getBytes(UTF_8)) {
            boolean plain = next >= ' ' && next < 0x7f && next != ':' && next != '%';
            text.append(plain ? String.valueOf((char) next) : "%%%02X".formatted(next));
        }
        return text.toString();
    }
}
