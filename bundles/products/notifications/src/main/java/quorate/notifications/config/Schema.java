package quorate.notifications.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.access.UserConfig;
import org.quorate.events.Severity;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.ValueType;
import quorate.notifications.core.Notification;
import quorate.notifications.core.Topic;

/** The section types and their keys. There is no key that Proxmox VE lacks, because it reads the same files. */
public final class Schema {
    /** The section type of a matcher. */
    public static final String MATCHER = "matcher";

    /** The keys that have one line for each value. */
    public static final Set<String> REPEATABLE = Set.of(
            "mailto", "mailto-user", "header", "secret", "target", "match-field", "match-severity", "match-calendar");

    /** Matches a mail address or a local user, but nothing that sendmail could take for an option, a file or a program. */
    public static final String ADDRESS = "[\\w+][\\w.+~=%&'-]*(@[A-Za-z0-9.-]+)?";

    /** The key in the private file, by section type. */
    static final Map<String, String> SECRET_KEYS = Map.of("smtp", "password", "webhook", "secret");

    private static final ValueType MAILBOX = ValueType.matching(ADDRESS, "one mail address, such as ops@example.com");
    private static final KeySchema COMMON =
            KeySchema.EMPTY.optional(ValueType.STRING, "comment", "origin").optional(ValueType.BOOLEAN, "disable");
    private static final KeySchema MAIL = COMMON.optional(MAILBOX, "mailto", "from-address")
            .optional(ValueType.matching(UserConfig.ANY_USER_ID, "a user id, such as root@pam"), "mailto-user")
            .optional(ValueType.STRING, "author");

    private static final Map<String, KeySchema> TYPES = Map.of(
            "sendmail",
            MAIL,
            "smtp",
            MAIL.required(MAILBOX, "from-address")
                    .required(ValueType.matching("[\\w.:-]{1,253}", "a host name or an IP address"), "server")
                    .optional(ValueType.integer(1, 65_535), "port")
                    .optional(ValueType.oneOf("insecure", "starttls", "tls"), "mode")
                    .optional(ValueType.STRING, "username", "password"),
            "webhook",
            COMMON.required(ValueType.STRING, "url")
                    .required(ValueType.oneOf("post", "put", "get"), "method")
                    .optional(ValueType.STRING, "header", "body", "secret"),
            MATCHER,
            COMMON.optional(ValueType.STRING, "target", "match-field", "match-severity", "match-calendar")
                    .optional(ValueType.oneOf("all", "any"), "mode")
                    .optional(ValueType.BOOLEAN, "invert-match"));

    private static final Notification SAMPLE =
            Notification.of("", 0, "title", "text", List.of(new Topic("test", Severity.INFO, "node", "")));

    private Schema() {}

    /** Returns whether Quorate implements a section type. */
    public static boolean supports(String type) {
        return TYPES.containsKey(type);
    }

    /** Returns the keys of a section type; the common ones if the type is not supported. */
    public static KeySchema keys(String type) {
        return TYPES.getOrDefault(type, COMMON);
    }

    /** Returns what makes an entry unusable, by key, and worded to follow the key. An unknown key does not. */
    public static Map<String, String> errors(Entry entry) {
        if (!supports(entry.type())) {
            return Map.of("type", entry.type() + " is not supported; use sendmail, smtp or webhook");
        }
        var errors = new TreeMap<String, String>();
        var keys = keys(entry.type());
        keys.requiredKeys().stream()
                .filter(key -> entry.all(key).isEmpty())
                .forEach(key -> errors.put(key, "is required"));
        if (keys.type("mailto").isPresent()
                && entry.all("mailto").isEmpty()
                && entry.all("mailto-user").isEmpty()) {
            errors.put("mailto", "is required, unless mailto-user is set");
        }
        for (var key : keys.keys()) {
            entry.all(key)
                    .forEach(value -> error(entry, key, value).ifPresent(error -> errors.putIfAbsent(key, error)));
        }
        return errors;
    }

    static Optional<String> error(Entry entry, String key, String value) {
        try {
            keys(entry.type()).parse(key, value);
            switch (key) {
                case "match-field" -> Rules.field(value);
                case "match-severity" -> Rules.severity(value);
                case "match-calendar" -> Rules.calendar(value);
                case "url" -> new WebhookRequest(entry, SAMPLE).url(value);
                case "header" -> new WebhookRequest(entry, SAMPLE).header(value);
                case "body" -> new WebhookRequest(entry, SAMPLE).body(value);
                case "secret" -> {
                    return Pair.parse(value).value().isPresent() ? Optional.empty() : Optional.of("needs a value");
                }
                default -> {}
            }
            return Optional.empty();
        } catch (FormatException | IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()).replaceFirst("^" + Pattern.quote(key + " "), ""));
        }
    }
}
