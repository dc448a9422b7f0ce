package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.health.Severity;
import org.quorate.spi.files.FileProblem;

/**
 * The cluster-wide options of {@code datacenter.cfg}: one {@code key: value} per line.
 *
 * <p>A repeated key is reported and resolved as in release 0.1.0, so that old and new nodes agree. The shutdown policy and the migration
 * network come from the first line that sets them. For everything else, the last line applies.
 */
public final class DatacenterConfig {
    /** The path in the cluster file system. */
    public static final String FILE = "datacenter.cfg";

    /** All options of Proxmox VE, with the types of its API. */
    public static final KeySchema SCHEMA = DatacenterSchema.OPTIONS;

    private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9_-]*");
    private static final String VALUE = "[^,;#\\s]+";

    /** The options that change the behavior of a cluster in Proxmox VE, but not here. The others apply, or are meant for clients. */
    private static final Set<String> UNAPPLIED =
            Set.of("fencing", "http_proxy", "migration_unsecure", "notify", "u2f", "webauthn");

    private record Option(int index, String key, String value) {}

    private final byte[] content;
    private final List<Option> options = new ArrayList<>();
    private final List<FormatProblem> problems = new ArrayList<>();

    private DatacenterConfig(byte[] content) {
        this.content = content;
        var lines = new Lines(content);
        var firstLines = new HashMap<String, Integer>();
        for (int index = 0; index < lines.size(); index++) {
            var line = lines.get(index);
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            var key = line.substring(0, Math.max(line.indexOf(':'), 0));
            if (!KEY.matcher(key).matches()) {
                report(index, "expected 'KEY: VALUE' without indentation" + hint(line, key));
                continue;
            }
            var option = new Option(index, key, line.substring(key.length() + 1).strip());
            options.add(option);
            var first = firstLines.putIfAbsent(key, index + 1);
            if (first != null) {
                report(index, key + " is already set in line " + first + "; remove one of the lines");
            }
            SCHEMA.problem(key, option.value()).ifPresent(message -> report(option.index(), message));
        }
    }

    /** Parses the file. Pass an empty array if it does not exist. */
    public static DatacenterConfig parse(byte[] content) {
        return new DatacenterConfig(content.clone());
    }

    private static String hint(String line, String key) {
        var invisible = InvisibleCharacters.hint(line);
        return invisible.isEmpty() && !key.equals(key.toLowerCase(Locale.ROOT))
                ? Spelling.hint(key, SCHEMA.keys())
                : invisible;
    }

    private void report(int index, String message) {
        problems.add(new FormatProblem(FILE, index + 1, message));
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        return List.copyOf(problems);
    }

    /** Returns the invalid lines as warnings, and one note that lists the options without effect. */
    public List<FileProblem> check() {
        var all = new ArrayList<FileProblem>();
        problems.forEach(problem -> all.add(problem.asWarning()));
        var idle = options.stream()
                .filter(option -> UNAPPLIED.contains(option.key()))
                .toList();
        if (!idle.isEmpty()) {
            var keys = idle.stream().map(Option::key).distinct().toList();
            all.add(new FileProblem(
                    Severity.INFO,
                    idle.getFirst().index() + 1,
                    "the API returns these options, but Quorate does not apply them: " + String.join(", ", keys)));
        }
        options.stream()
                .filter(option ->
                        option.key().equals("replication") && option.value().contains("insecure"))
                .forEach(option -> all.add(new FileProblem(
                        Severity.INFO,
                        option.index() + 1,
                        "replication is always encrypted; 'insecure' has no effect")));
        return List.copyOf(all);
    }

    /** Returns every option as it is written. */
    public SortedMap<String, String> options() {
        var values = new TreeMap<String, String>();
        options.forEach(option -> values.put(option.key(), option.value()));
        return Collections.unmodifiableSortedMap(values);
    }

    /** Returns the {@linkplain KeySchema#typed typed values} of the options. */
    public Map<String, Object> typedOptions() {
        return SCHEMA.typed(options());
    }

    /** Returns what happens to HA services when a node shuts down. The default is {@code conditional}. */
    public String shutdownPolicy() {
        return property("ha", "shutdown_policy", "[a-z]+|" + VALUE).orElse("conditional");
    }

    /** Returns the properties of {@code crs} as they are written. An invalid property does not hide the others. */
    public Map<String, String> scheduler() {
        var properties = new TreeMap<String, String>();
        var found =
                Pattern.compile("([a-z-]+)=(" + VALUE + ")").matcher(options().getOrDefault("crs", ""));
        while (found.find()) {
            properties.put(found.group(1), found.group(2));
        }
        return Collections.unmodifiableMap(properties);
    }

    /** Returns the network for guest migrations, as it is written. */
    public Optional<String> migrationNetwork() {
        return property("migration", "network", VALUE);
    }

    /** Returns the network that {@code replication} names, as it is written. Without one, replication uses the migration network. */
    public Optional<String> replicationNetwork() {
        return property("replication", "network", VALUE);
    }

    /** Returns the lowest id for a new guest. The default is 100. */
    public long lowerGuestId() {
        return guestId("lower").orElse(100L);
    }

    /** Returns the exclusive upper bound of the ids for new guests. The default is 1,000,000. */
    public long upperGuestId() {
        return guestId("upper").orElse(1_000_000L);
    }

    private Optional<Long> guestId(String bound) {
        var found = Pattern.compile("\\b" + bound + "=([0-9]{1,9})(?![^,;#\\s])")
                .matcher(options().getOrDefault("next-id", ""));
        return found.find() ? Optional.of(Long.valueOf(found.group(1))) : Optional.empty();
    }

    /** Finds a property even if the rest of its line is invalid, as release 0.1.0 did: a typo must not reset the shutdown policy. */
    private Optional<String> property(String key, String name, String valuePattern) {
        var pattern = Pattern.compile(".*\\b" + name + "=(" + valuePattern + ")");
        return options.stream()
                .filter(option -> option.key().equals(key))
                .map(option -> pattern.matcher(option.value()))
                .filter(Matcher::lookingAt)
                .map(found -> found.group(1))
                .findFirst();
    }

    /**
     * Returns a copy with options set and deleted. An existing option keeps its place; a new one is appended. A key in both arguments is set.
     *
     * @throws FormatException if a key is invalid or a value has more than one line
     */
    public DatacenterConfig with(Map<String, String> values, Collection<String> deleted) throws FormatException {
        for (var value : values.entrySet()) {
            if (!KEY.matcher(value.getKey()).matches()) {
                throw new FormatException("'" + value.getKey() + "' is not a valid key");
            }
            Lines.requireOneLine(value.getKey(), value.getValue());
        }
        var lines = new Lines(content);
        var pending = new TreeMap<>(values);
        for (var option : options.reversed()) {
            var value = pending.remove(option.key());
            if (value == null && (values.containsKey(option.key()) || deleted.contains(option.key()))) {
                lines.remove(option.index(), option.index() + 1);
            } else if (value != null && !value.equals(option.value())) {
                lines.set(option.index(), option.key() + ": " + value);
            }
        }
        pending.forEach((key, value) -> lines.insert(lines.size(), key + ": " + value));
        return new DatacenterConfig(lines.bytes());
    }

    /** Returns the content of the file. */
    public byte[] bytes() {
        return content.clone();
    }

    /** Returns the {@code bwlimit} of an operation such as {@code clone}, or else the default one, in bytes per second; 0 if there is none. */
    public long bandwidthLimit(String operation) {
        for (var name : List.of(operation, "default")) {
            var found = Pattern.compile("(?:^|,)\\s*" + name + "=([0-9]{1,12}(\\.[0-9]+)?)\\s*(?:,|$)")
                    .matcher(options().getOrDefault("bwlimit", ""));
            if (found.find()) {
                return (long) Math.ceil(Double.parseDouble(found.group(1)) * 1024);
            }
        }
        return 0;
    }
}
