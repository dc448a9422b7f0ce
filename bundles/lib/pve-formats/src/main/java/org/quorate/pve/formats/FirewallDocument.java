package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The sections of a firewall file. Only the syntax is checked. A line that cannot be read becomes a problem, or {@linkplain #damage damage} if
 * it changes the meaning of other lines. Immutable.
 */
public final class FirewallDocument {
    private static final Pattern HEADER = Pattern.compile("\\[\\s*(\\w+)(?:\\s+([A-Za-z][\\w-]{0,63}))?\\s*]");
    private static final Pattern OPTION = Pattern.compile("(\\w+)\\s*:\\s*(\\S.*)");
    private static final Pattern ALIAS = Pattern.compile("([A-Za-z][\\w-]{0,63})\\s+(\\S+)");
    private static final Pattern LIKE_HEADER =
            Pattern.compile("(?i)\\[.*|.*]|\\W*(options|aliases|rules|ipset\\s+[a-z][\\w-]*)\\W*");
    private static final Pattern ENABLE = Pattern.compile("(?i)enable\\s*:.*");
    private static final Pattern OTHER_OPTION = Pattern.compile(
            "(?i)((policy|log|smurf|nf|protection|layer2)_\\w+|tcp\\w+|(mac|ip)filter|(eb|nf)tables|ndp|nosmurfs|radv|dhcp)\\b.*");
    private static final int QUOTED_CHARS = 60;

    /**
     * An option, an alias, a member of a set, or a header with its kind as the name.
     *
     * @param name empty for a member of a set
     * @param value begins with {@code !} for an excluded member
     */
    public record Entry(int line, String name, String value, String comment) {}

    /** A set or a group, with the line and the comment of its header. */
    public record Section<T>(int line, String name, String comment, List<T> items) {}

    /** An invalid line. The message includes the remedy. */
    public record Problem(int line, String message) {}

    private final Map<String, Entry> options = new LinkedHashMap<>();
    private final Map<String, Entry> aliases = new LinkedHashMap<>();
    private final Map<String, Section<Entry>> sets = new LinkedHashMap<>();
    private final Map<String, Section<FirewallRule>> groups = new LinkedHashMap<>();
    private final List<FirewallRule> rules = new ArrayList<>();
    private final List<Entry> headers = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> damage = new ArrayList<>();
    private final List<Problem> unknownOptions = new ArrayList<>();

    private interface LineReader {
        void read(int line, String text, String comment);
    }

    private FirewallDocument(String content) {
        LineReader ignored = (_, _, _) -> {};
        LineReader section = ignored;
        boolean inOptions = false;
        int line = 0;
        for (var raw :
                content.replace("\uFEFF", "").replace('\u00A0', ' ').lines().toList()) {
            line++;
            var parts = raw.split("#", 2);
            var text = parts[0].strip();
            var comment = parts.length > 1 ? parts[1].strip() : "";
            if (text.isEmpty()) {
                continue;
            }
            boolean isHeader = LIKE_HEADER.matcher(text).matches();
            try {
                if (isHeader) {
                    section = ignored;
                    section = header(line, text, comment);
                    inOptions = text.matches("(?i)\\[\\s*options.*");
                } else if (section == ignored) {
                    if (damage.isEmpty()) {
                        damage.add(new Problem(
                                line, "the line is outside a section; put a header such as [OPTIONS] above it"));
                    }
                } else if (!inOptions && ENABLE.matcher(text).matches()) {
                    damage.add(new Problem(line, "enable is outside [OPTIONS]; put that header above it"));
                } else {
                    section.read(line, text, comment);
                }
            } catch (IllegalArgumentException e) {
                (isHeader ? damage : problems).add(new Problem(line, String.valueOf(e.getMessage())));
            }
        }
        if (!options.containsKey("enable")) {
            damage.addAll(unknownOptions);
        }
    }

    /** Parses the text of a file. Never fails. */
    public static FirewallDocument parse(String content) {
        return new FirewallDocument(content);
    }

    /** Returns a value from a file for a message: quoted, short and without control characters. */
    public static String quote(String value) {
        var shown = value.length() > QUOTED_CHARS ? value.substring(0, QUOTED_CHARS) + "..." : value;
        return "'" + shown.replaceAll("\\p{C}", "?") + "'";
    }

    private LineReader header(int line, String text, String comment) {
        var header = HEADER.matcher(text);
        var kind = header.matches() ? lower(header.group(1)) + (header.group(2) == null ? "" : " NAME") : "";
        if (!kind.isEmpty()) {
            headers.add(
                    new Entry(line, lower(header.group(1)), header.group(2) == null ? "" : header.group(2), comment));
        }
        return switch (kind) {
            case "options" -> this::option;
            case "aliases" -> this::alias;
            case "rules" -> ruleReader(rules);
            case "group NAME" -> ruleReader(open(groups, line, header.group(2), comment));
            case "ipset NAME" -> {
                var members = open(sets, line, header.group(2), comment);
                yield (at, member, note) -> members.add(new Entry(at, "", member.replaceFirst("^!\\s+", "!"), note));
            }
            default ->
                throw new IllegalArgumentException(
                        "unknown section " + quote(text)
                                + "; use [OPTIONS], [ALIASES], [RULES], [IPSET name] or [group name], with a name of letters, digits, - and _");
        };
    }

    private static <T> List<T> open(Map<String, Section<T>> sections, int line, String name, String comment) {
        return sections.computeIfAbsent(lower(name), _ -> new Section<>(line, name, comment, new ArrayList<>()))
                .items();
    }

    private static LineReader ruleReader(List<FirewallRule> target) {
        return (line, text, comment) -> target.add(FirewallRule.parse(line, text, comment));
    }

    private void option(int line, String text, String comment) {
        if (!OTHER_OPTION.matcher(text).matches()) {
            unknownOptions.add(new Problem(
                    line, quote(text) + " may be a mistyped enable; correct it, or add 'enable: 0' or 'enable: 1'"));
        }
        var option = OPTION.matcher(text);
        if (!option.matches()) {
            throw new IllegalArgumentException("this is not an option; write 'key: value'");
        }
        define(options, new Entry(line, lower(option.group(1)), option.group(2), comment));
    }

    private void alias(int line, String text, String comment) {
        var alias = ALIAS.matcher(text);
        if (!alias.matches()) {
            throw new IllegalArgumentException(
                    "this is not an alias; write a name of letters, digits, - and _, and one address or network");
        }
        define(aliases, new Entry(line, alias.group(1), alias.group(2), comment));
    }

    private void define(Map<String, Entry> entries, Entry entry) {
        var earlier = entries.put(lower(entry.name()), entry);
        if (earlier != null) {
            problems.add(new Problem(
                    earlier.line(),
                    quote(entry.name()) + " is set again in line " + entry.line() + "; remove one of the lines"));
        }
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static <T> List<Section<T>> copy(Map<String, Section<T>> sections) {
        return sections.values().stream()
                .map(section ->
                        new Section<>(section.line(), section.name(), section.comment(), List.copyOf(section.items())))
                .toList();
    }

    /** Returns the options, with names in lower case. */
    public List<Entry> options() {
        return List.copyOf(options.values());
    }

    /** Returns the aliases. */
    public List<Entry> aliases() {
        return List.copyOf(aliases.values());
    }

    /** Returns the IP sets. */
    public List<Section<Entry>> sets() {
        return copy(sets);
    }

    /** Returns the security groups. */
    public List<Section<FirewallRule>> groups() {
        return copy(groups);
    }

    /** Returns the rules, including the disabled ones. */
    public List<FirewallRule> rules() {
        return List.copyOf(rules);
    }

    /** Returns the headers of a kind, such as {@code ipset}, with a name that may be empty. A section may be opened several times. */
    public List<Entry> headers(String kind, String name) {
        return headers.stream()
                .filter(header ->
                        header.name().equalsIgnoreCase(kind) && header.value().equalsIgnoreCase(name))
                .toList();
    }

    /** Returns the line of the first header after a line. */
    Optional<Integer> headerAfter(int line) {
        return headers.stream().map(Entry::line).filter(next -> next > line).findFirst();
    }

    /** Returns the lines that are skipped. */
    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    /** Returns the invalid or missing headers, and the lines that may be a mistyped {@code enable}. A file with any must not be applied. */
    public List<Problem> damage() {
        return List.copyOf(damage);
    }
}
