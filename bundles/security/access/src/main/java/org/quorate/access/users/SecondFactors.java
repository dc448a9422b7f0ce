package org.quorate.access.users;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.access.Realm;

/**
 * The second factors in one version of {@code priv/tfa.cfg}. None of them can be verified yet, so a password is not sufficient for an account
 * that has one. Immutable.
 *
 * @param enrolled for each user in the file, whether a factor is enabled
 * @param readable false if the file is damaged; any account may have a factor then
 */
record SecondFactors(Map<String, Boolean> enrolled, boolean readable) {
    static final String FILE = "priv/tfa.cfg";

    private static final System.Logger LOG = System.getLogger(SecondFactors.class.getName());
    private static final Pattern LEGACY_LINE = Pattern.compile("([^\\s:]+@[^\\s:]+):[^\\s:]+:\\S*");

    /** Members of a user's record that are not factors. */
    private static final Set<String> STATE = Set.of("totp-locked", "tfa-locked-until");

    /** In the {@code keys} field of {@code user.cfg}, refers to this file. Any other value is an old-style secret. */
    private static final Pattern REFERENCE = Pattern.compile("x(!.*)?");

    static SecondFactors of(String text) {
        try {
            return new SecondFactors(text.strip().startsWith("{") ? ofJson(text) : ofLines(text), true);
        } catch (RuntimeException e) { // the parser reports excessive nesting as a plain RuntimeException
            // The exception's message may quote a secret.
            LOG.log(Level.ERROR, "{0} is invalid; password logins are refused until it is repaired or removed", FILE);
            return new SecondFactors(Map.of(), false);
        }
    }

    private static Map<String, Boolean> ofJson(String text) {
        var enrolled = new HashMap<String, Boolean>();
        try (var reader = JsonProvider.provider().createReader(new StringReader(text))) {
            reader.readObject()
                    .getOrDefault("users", JsonValue.EMPTY_JSON_OBJECT)
                    .asJsonObject()
                    .forEach((user, factors) -> enrolled.put(
                            user,
                            factors.asJsonObject().entrySet().stream()
                                    .anyMatch(kind -> !STATE.contains(kind.getKey()) && isEnabled(kind.getValue()))));
        }
        return enrolled;
    }

    private static boolean isEnabled(JsonValue factor) {
        return switch (factor) {
            case JsonArray several -> several.stream().anyMatch(SecondFactors::isEnabled);
            case JsonObject one -> one.getBoolean("enable", true);
            default -> factor.getValueType() != JsonValue.ValueType.NULL;
        };
    }

    private static Map<String, Boolean> ofLines(String text) {
        var enrolled = new HashMap<String, Boolean>();
        for (var line : text.lines().map(String::strip).toList()) {
            var entry = LEGACY_LINE.matcher(line);
            if (entry.matches()) {
                enrolled.put(entry.group(1), true);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IllegalArgumentException("not USER:TYPE:DATA");
            }
        }
        return enrolled;
    }

    /**
     * Returns why a password is not sufficient for a user; empty if it is.
     *
     * @param keys that field of the user in {@code user.cfg}
     */
    Optional<String> obstacle(String user, String keys, Realm realm) {
        var unsupported = " a second factor, which Quorate cannot verify yet; use an API token";
        if (!readable) {
            return Optional.of(FILE + " is invalid, so second factors are unknown; repair it on a node");
        }
        if (realm.properties().containsKey("tfa")) {
            return Optional.of("realm " + realm.name() + " requires" + unsupported);
        }
        boolean hasOldSecret = !keys.isEmpty() && !REFERENCE.matcher(keys).matches();
        return hasOldSecret || enrolled.getOrDefault(user, !keys.isEmpty())
                ? Optional.of(user + " has" + unsupported)
                : Optional.empty();
    }
}
