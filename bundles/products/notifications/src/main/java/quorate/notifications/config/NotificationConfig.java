package quorate.notifications.config;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import quorate.notifications.core.Notification;

/** The targets and matchers in the two files, and the built-in ones. Immutable. An edit keeps all other lines. */
public final class NotificationConfig {
    /** The path of the file without secrets. */
    public static final String FILE = "notifications.cfg";

    /** The path of the file with the secrets. */
    public static final String PRIVATE_FILE = "priv/notifications.cfg";

    /** The origin of an entry that exists without a section. */
    public static final String BUILTIN = "builtin";

    /** The origin of an entry that is gone once its section is removed. */
    public static final String USER_CREATED = "user-created";

    private static final List<Entry> DEFAULTS = List.of(
            new Entry("sendmail", "mail-to-root", BUILTIN, Map.of("mailto-user", List.of(UserConfig.ROOT))),
            new Entry(Schema.MATCHER, "default-matcher", BUILTIN, Map.of("target", List.of("mail-to-root"))));

    private final SectionFile file;
    private final SectionFile secrets;
    private final Map<String, Entry> entries = new TreeMap<>();

    private NotificationConfig(SectionFile file, SectionFile secrets) {
        this.file = file;
        this.secrets = secrets;
        DEFAULTS.forEach(entry -> entries.put(entry.name(), entry));
        for (var section : file.sections()) {
            var keys = new TreeMap<String, List<String>>();
            section.properties()
                    .keySet()
                    .forEach(key ->
                            keys.put(key, List.copyOf(file.values(section, key).values())));
            var secret = Schema.SECRET_KEYS.get(section.type());
            if (secret != null) {
                keys.put(
                        secret,
                        secrets.find(section.id())
                                .map(own ->
                                        List.copyOf(secrets.values(own, secret).values()))
                                .orElse(List.of()));
            }
            var origin = entries.containsKey(section.name()) ? "modified-builtin" : USER_CREATED;
            entries.put(section.name(), new Entry(section.type(), section.name(), origin, keys));
        }
    }

    /** Parses both files; a missing one is empty. Never fails. */
    public static NotificationConfig parse(byte[] content, byte[] privateContent) {
        return new NotificationConfig(
                SectionFile.parse(FILE, SectionSyntax.STANDARD, Schema.REPEATABLE, content),
                SectionFile.parse(PRIVATE_FILE, SectionSyntax.STANDARD, Schema.REPEATABLE, privateContent));
    }

    /** Reads this node's replica, which needs no quorum. */
    public static NotificationConfig read(ClusterTree tree) throws TreeException {
        return parse(tree.contentOrEmpty(FILE), tree.contentOrEmpty(PRIVATE_FILE));
    }

    /** Returns the file without secrets. */
    public SectionFile file() {
        return file;
    }

    /** Returns the file with the secrets. */
    public SectionFile secrets() {
        return secrets;
    }

    /** Returns the targets and matchers, which share one name space, by name. */
    public Map<String, Entry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** Returns a target of any type. */
    public Optional<Entry> target(String name) {
        return Optional.ofNullable(entries.get(name)).filter(entry -> !entry.isMatcher());
    }

    /** Returns the targets to which a message can be routed. */
    public Set<String> activeTargets() {
        return targetsOf(_ -> true);
    }

    /** Returns the targets of a message. An invalid matcher matches everything, so that a typing error silences no alert. */
    public Set<String> route(Notification message, ZoneId zone) {
        var time = Instant.ofEpochMilli(message.time()).atZone(zone);
        return targetsOf(matcher -> !Schema.errors(matcher).isEmpty()
                || message.topics().stream().anyMatch(topic -> Rules.matches(matcher, topic, time)));
    }

    private Set<String> targetsOf(Predicate<Entry> matches) {
        return entries.values().stream()
                .filter(entry -> entry.isMatcher() && !entry.isSet("disable") && matches.test(entry))
                .flatMap(matcher -> matcher.all("target").stream())
                .flatMap(name -> target(name).stream())
                .filter(target -> Schema.supports(target.type()) && !target.isSet("disable"))
                .map(Entry::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a copy with keys of an entry replaced. An empty list removes its key. */
    public NotificationConfig with(String type, String name, Map<String, List<String>> changes) throws FormatException {
        var id = type + ":" + name;
        var values = new TreeMap<>(changes);
        Optional.ofNullable(entries.get(name))
                .filter(entry -> entry.origin().equals(BUILTIN))
                .ifPresent(entry -> entry.keys().forEach(values::putIfAbsent));
        var secret = Schema.SECRET_KEYS.get(type);
        var nextFile = file.with(id, Map.of());
        var nextSecrets =
                entries.containsKey(name) ? secrets : without(secrets, name); // a new target inherits no secret
        nextSecrets = secret == null ? nextSecrets : nextSecrets.with(id, Map.of());
        for (var change : values.entrySet()) {
            if (change.getKey().equals(secret)) {
                nextSecrets = nextSecrets.withValues(id, change.getKey(), change.getValue());
            } else {
                nextFile = nextFile.withValues(id, change.getKey(), change.getValue());
            }
        }
        return new NotificationConfig(nextFile, nextSecrets);
    }

    /** Returns a copy without the sections of an entry. */
    public NotificationConfig without(String name) {
        return new NotificationConfig(without(file, name), without(secrets, name));
    }

    private static SectionFile without(SectionFile file, String name) {
        return file.sections().stream()
                .filter(section -> section.name().equals(name))
                .findFirst()
                .map(section -> file.without(section.id()))
                .orElse(file);
    }
}
