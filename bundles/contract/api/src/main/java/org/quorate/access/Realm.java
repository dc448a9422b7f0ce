package org.quorate.access;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * An authentication realm: one section of {@code domains.cfg}.
 *
 * @param type {@code pam}, {@code pve}, {@code ldap}, {@code ad}, or a type that a plugin provides
 * @param name the part of a user ID after the {@code @}
 * @param properties the properties of the section; a key without a value maps to the empty string
 */
public record Realm(String type, String name, Map<String, String> properties) {
    /** Path of the realm configuration in the cluster file system. */
    public static final String FILE = "domains.cfg";

    private static final Pattern START = Pattern.compile("([a-z]+):\\s*([A-Za-z0-9._-]+)\\s*");
    private static final Pattern PROPERTY = Pattern.compile("\\s+([a-z0-9_-]+)(?:\\s+(.*))?", Pattern.DOTALL);

    /** Copies the properties. */
    public Realm {
        properties = Map.copyOf(properties);
    }

    /** Returns the value of a property. */
    public Optional<String> value(String property) {
        return Optional.ofNullable(properties.get(property)).filter(value -> !value.isEmpty());
    }

    /**
     * Returns the sections of a file by name, and the built-in realms. Only an empty line or the next header ends a section. Comments and
     * lines that cannot be read are ignored, and do not hide the keys after them. Of a repeated key the first counts.
     *
     * @deprecated Reports no invalid lines. Use {@code org.quorate.pve.formats.DomainsConfig}.
     */
    @Deprecated(since = "0.2.0")
    public static Map<String, Realm> all(String file) {
        var realms = new TreeMap<String, Realm>();
        realms.put("pam", new Realm("pam", "pam", Map.of()));
        realms.put("pve", new Realm("pve", "pve", Map.of()));
        var type = "";
        var name = "";
        var properties = new TreeMap<String, String>();
        for (var line : file.replaceFirst("^\uFEFF", "").lines().toList()) {
            var start = START.matcher(line);
            var property = PROPERTY.matcher(line.stripTrailing());
            if (start.matches()) {
                type = start.group(1);
                name = start.group(2);
                properties.clear();
            } else if (!name.isEmpty() && property.matches()) {
                properties.putIfAbsent(
                        property.group(1),
                        Optional.ofNullable(property.group(2)).orElse(""));
            } else if (line.isBlank()) {
                name = "";
            }
            if (!name.isEmpty()) {
                realms.put(name, new Realm(type, name, properties));
            }
        }
        return realms;
    }
}
