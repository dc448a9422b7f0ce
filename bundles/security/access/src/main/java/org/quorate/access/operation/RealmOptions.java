package org.quorate.access.operation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.access.Realm;
import org.quorate.access.operation.AccountReplies.ListedRealm;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.DomainsConfig;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.pve.formats.Values;
import org.quorate.spi.operation.OperationException;

/** Converts the keys of a realm between {@code domains.cfg} and the API. */
final class RealmOptions {
    static final String DEFAULT = "default";
    static final String PASSWORD = "password";

    private static final String COMMENT = "comment";
    private static final Set<String> HIDDEN = Set.of(PASSWORD, "client-key", "type", "digest");
    private static final Set<String> FLAGS = Set.of(
            DEFAULT,
            "secure",
            "verify",
            "case-sensitive",
            "check-connection",
            "autocreate",
            "groups-autocreate",
            "groups-overwrite",
            "query-userinfo");
    private static final Pattern FACTOR_TYPE = Pattern.compile("(?:^|,)\\s*type=([a-z]+)");

    private RealmOptions() {}

    static ListedRealm listed(Realm realm) {
        return new ListedRealm(
                realm.name(),
                realm.type(),
                realm.value(COMMENT).map(TextEncoding::decode),
                realm.value("tfa")
                        .flatMap(factor -> FACTOR_TYPE.matcher(factor).results().findFirst())
                        .map(type -> type.group(1)),
                Optional.ofNullable(realm.properties().get(DEFAULT)).flatMap(Values::bool));
    }

    /** Returns the keys with their JSON types, without secrets. An invalid flag or port is omitted. */
    static Map<String, Object> shown(Realm realm) {
        var shown = new TreeMap<String, Object>();
        realm.properties().forEach((key, value) -> typed(key, value).ifPresent(typed -> shown.put(key, typed)));
        shown.keySet().removeAll(HIDDEN);
        return shown;
    }

    private static Optional<?> typed(String key, String value) {
        return switch (key) {
            case COMMENT -> Optional.of(TextEncoding.decode(value));
            case "tfa" -> Optional.of(value.replaceAll(",\\s*key=[^,]*|^key=[^,]*,?", ""));
            case "port" ->
                Optional.of(value).filter(port -> port.matches("[0-9]{1,5}")).map(Long::valueOf);
            // Only 0 disables the verification of the server certificate.
            case "verify" -> Optional.of(!value.equals("0"));
            default -> FLAGS.contains(key) ? Values.bool(value) : Optional.of(value);
        };
    }

    /**
     * Validates a request, and returns the values to write; an empty value removes its key. For a type that a plugin provides, any key is
     * accepted.
     *
     * @param present the keys that the realm has now
     */
    static Map<String, String> changes(
            String type, Map<String, String> present, Map<String, String> given, UpdateParameters update) {
        var keys = DomainsConfig.keys(type).orElse(KeySchema.EMPTY.open());
        var values = new LinkedHashMap<String, String>();
        var errors = new TreeMap<String, String>();
        given.forEach((key, value) -> {
            var stored = stored(key, value);
            values.put(key, stored);
            if (!stored.isEmpty() || !(keys.keys().contains(key) || present.containsKey(key))) {
                keys.problem(key, stored).ifPresent(problem -> errors.put(key, problem));
            }
        });
        var changes = update.changes(
                values, key -> key.equals(PASSWORD) || keys.keys().contains(key) || present.containsKey(key));
        for (var key : keys.requiredKeys()) {
            if (changes.getOrDefault(key, present.getOrDefault(key, "")).isEmpty()) {
                errors.put(key, "is required for a realm of type " + type);
            }
        }
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        return changes;
    }

    private static String stored(String key, String value) {
        if (FLAGS.contains(key) && !value.isEmpty()) {
            return Values.bool(value).map(flag -> flag ? "1" : "0").orElse(value);
        }
        return key.equals(COMMENT) ? TextEncoding.encode(value) : value.strip();
    }
}
