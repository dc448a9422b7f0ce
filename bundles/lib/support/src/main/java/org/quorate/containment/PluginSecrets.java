package org.quorate.containment;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Masks the secret settings of plugins, which Declarative Services copies into the properties of components and services. Thread safe. */
public final class PluginSecrets {
    /** The text that replaces a secret. */
    public static final String MASK = "********";

    private static volatile Map<String, List<String>> secrets = Map.of();

    private PluginSecrets() {}

    /** Sets the secret keys, each with its values as Felix prints them. These show where a value of several lines ends. */
    public static void replace(Map<String, List<String>> valuesByKey) {
        secrets = Map.copyOf(valuesByKey);
    }

    /** Returns a copy of properties with the secret values masked. */
    public static Map<String, Object> mask(Map<String, Object> properties) {
        var masked = new HashMap<>(properties);
        masked.replaceAll((key, value) -> secrets.keySet().stream().anyMatch(key::equalsIgnoreCase) ? MASK : value);
        return masked;
    }

    /** Masks the secret values in lines of the form {@code KEY = VALUE} or {@code KEY<TYPE> = VALUE}. */
    public static String mask(String text) {
        var masked = text;
        for (var secret : secrets.entrySet()) {
            var values = secret.getValue().stream()
                    .sorted(Comparator.comparingInt(String::length).reversed())
                    .map(Pattern::quote)
                    .collect(Collectors.joining("|"));
            masked = masked.replaceAll(
                    "(?im)^( *" + Pattern.quote(secret.getKey()) + "(?:<[^>]*>)? = )(?:" + values + ")?.*",
                    "$1" + MASK);
        }
        return masked;
    }
}
