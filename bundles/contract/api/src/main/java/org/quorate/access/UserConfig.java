package org.quorate.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The content of {@code user.cfg}: lines of colon-separated fields, where the first field is the line's type. Of several
 * lines with one ID, the last applies. An edit preserves the bytes of all other lines. Immutable.
 */
public final class UserConfig {
    /** The superuser, which exists without an entry. */
    public static final String ROOT = "root@pam";

    /** Takes the place of the user in logs, tasks and fencing records for what the cluster does by itself. It has no realm, so no user has it. */
    public static final String AUTOMATIC = "automatic";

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

    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";
    private static final Pattern LINE = Pattern.compile("(?!\\z)([^\\r\\n]*)(\\r\\n|\\r|\\n|\\z)");

    private static final Pattern SEPARATORS = Pattern.compile("[,;\\s]+");
    private static final Pattern POOL_NAME = Pattern.compile(Pool.NAME);
    private static final Pattern POOL_GUEST = Pattern.compile(Pool.GUEST);

    /** The bytes of the byte order mark, if the file has one. */
    private final String prefix;

    private final List<UserConfigLine> lines;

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
        private final String word = name().toLowerCase(Locale.ROOT);

        Kind(String... fields) {
            this.fields = List.of(fields);
        }

        /** Returns the names of the fields that follow the ID, in file order. */
        public List<String> fields() {
            return fields;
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

    private UserConfig(String prefix, List<UserConfigLine> lines) {
        this.prefix = prefix;
        this.lines = List.copyOf(lines);
    }

    /** Parses any text. Invalid lines grant nothing. */
    public static UserConfig parse(String text) {
        return parse(text.getBytes(UTF_8));
    }

    /** Parses any content. Invalid lines grant nothing. */
    public static UserConfig parse(byte[] content) {
        var raw = new String(content, ISO_8859_1);
        var prefix = raw.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
        return new UserConfig(
                prefix,
                LINE.matcher(raw.substring(prefix.length()))
                        .results()
                        .map(line -> UserConfigLine.of(line.group(1), line.group(2)))
                        .toList());
    }

    /** Returns the content of the file as text. To write the file, use {@link #bytes}. */
    public String text() {
        return new String(bytes(), UTF_8);
    }

    /**
     * Returns the content of the file in the order that Proxmox VE needs: users and their tokens, groups, pools, roles,
     * ACL entries. Every line is terminated; new lines end as the first line does.
     */
    public byte[] bytes() {
        var usual = !lines.isEmpty() && lines.getFirst().ending().equals("\r\n") ? "\r\n" : "\n";
        return UserConfigOrder.sorted(lines).stream()
                .map(line -> line.raw() + (line.ending().isEmpty() ? usual : line.ending()))
                .collect(Collectors.joining("", prefix, ""))
                .getBytes(ISO_8859_1);
    }

    /** Returns all entries of a type by ID, each with its fields by name. An omitted field is empty. */
    public SortedMap<String, Map<String, String>> entries(Kind kind) {
        var entries = new TreeMap<String, Map<String, String>>();
        if (kind == Kind.USER) {
            entries.put(ROOT, complete(kind, FIELDS_OF_ROOT));
        }
        for (var line : lines) {
            if (isOf(line, kind)) {
                var values = new LinkedHashMap<String, String>();
                for (int i = 0; i < kind.fields.size(); i++) {
                    values.put(kind.fields.get(i), line.value(i + 2));
                }
                entries.put(line.field(1), values);
            }
        }
        return entries;
    }

    /** Returns the valid pools by name, with their valid members. A guest belongs to the first pool that lists it. */
    public SortedMap<String, Pool> pools() {
        var definitions = new LinkedHashMap<String, UserConfigLine>();
        lines.stream()
                .filter(line -> isOf(line, Kind.POOL)
                        && POOL_NAME.matcher(line.field(1)).matches())
                .forEach(line -> definitions.put(line.field(1), line));
        var pools = new TreeMap<String, Pool>();
        var assigned = new HashSet<Long>();
        definitions.forEach((name, line) -> {
            var guests = words(line.value(3)).stream()
                    .filter(POOL_GUEST.asMatchPredicate())
                    .map(Long::valueOf)
                    .filter(id -> !assigned.contains(id))
                    .collect(Collectors.toSet());
            assigned.addAll(guests);
            var storages = words(line.value(4));
            storages.removeIf(storage -> !storage.matches(Pool.STORAGE));
            pools.put(name, new Pool(name, line.value(2), guests, storages));
        });
        return pools;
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

    private static List<Rule> rules(UserConfigLine line) {
        var rules = new ArrayList<Rule>();
        if (line.field(0).equals(RULE)) {
            for (var subject : words(line.field(3))) {
                for (var role : words(line.field(4))) {
                    rules.add(new Rule(line.field(1).equals("1"), line.field(2), subject, role));
                }
            }
        }
        return rules;
    }

    /** Splits a list field into its items. */
    public static Set<String> words(String field) {
        var words = new TreeSet<>(Arrays.asList(SEPARATORS.split(field)));
        words.remove("");
        return words;
    }

    // ---- edits

    /** Returns a copy with an entry added or replaced. Omitted fields are empty. */
    public UserConfig with(Kind kind, String id, Map<String, String> values) {
        var next = new ArrayList<>(lines);
        var previous = lines.stream().filter(line -> isOf(line, kind, id)).toList();
        var line = previous.isEmpty() ? UserConfigLine.ofText(kind.word + ":" + id) : previous.getLast();
        int position = previous.isEmpty() ? lines.size() : lines.indexOf(previous.getFirst());
        next.removeAll(previous);
        next.add(position, line.withValues(List.copyOf(complete(kind, values).values())));
        return new UserConfig(prefix, next);
    }

    private static boolean isOf(UserConfigLine line, Kind kind) {
        return line.fields().size() > 1 && line.field(0).equals(kind.word);
    }

    private static boolean isOf(UserConfigLine line, Kind kind, String id) {
        return isOf(line, kind) && line.field(1).equals(id);
    }

    /** Returns a copy without an entry and its ACL entries, tokens and group memberships. */
    public UserConfig without(Kind kind, String id) {
        var others = lines.stream().filter(line -> !isOf(line, kind, id)).toList();
        var next = new UserConfig(prefix, others).withRules(rule -> switch (kind) {
            case USER, TOKEN -> !rule.subject().equals(id);
            case GROUP -> !rule.subject().equals(GROUP + id);
            case ROLE -> !rule.role().equals(id);
            case POOL -> !rule.path().equals(Pool.pathOf(id));
        });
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
        return new UserConfig(prefix, all);
    }

    /** Returns a copy without an ACL entry, regardless of its propagation. */
    public UserConfig without(Rule rule) {
        return withRules(other -> !(other.path().equals(rule.path())
                && other.subject().equals(rule.subject())
                && other.role().equals(rule.role())));
    }

    /** Filters the ACL. A line that is kept only in part is rewritten as one line per entry. */
    private UserConfig withRules(Predicate<Rule> stays) {
        var next = new ArrayList<UserConfigLine>();
        for (var line : lines) {
            var rules = rules(line);
            if (rules.stream().allMatch(stays)) {
                next.add(line);
            } else {
                rules.stream().filter(stays).map(UserConfig::line).forEach(next::add);
            }
        }
        return new UserConfig(prefix, next);
    }

    private static UserConfigLine line(Rule rule) {
        return UserConfigLine.ofText(
                String.join(":", RULE, rule.propagates() ? "1" : "0", rule.path(), rule.subject(), rule.role(), ""));
    }
}
