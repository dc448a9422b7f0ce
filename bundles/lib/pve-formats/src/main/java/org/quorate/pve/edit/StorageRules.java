package org.quorate.pve.edit;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.StorageType;
import org.quorate.pve.formats.ValueType;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageOptions;

/**
 * What a definition of one type of storage must look like. A plugin declares that with {@link StorageOptions}.
 *
 * @param keys all options, including the secret ones
 * @param secrets the options that do not belong in {@code storage.cfg}
 * @param explicit the defaults that a section must state, because its readers include nodes without the plugin
 * @param declared whether a plugin has declared the options
 */
public record StorageRules(KeySchema keys, Set<String> secrets, Map<String, String> explicit, boolean declared) {
    private static final String CONTENT = "content";
    private static final String SHARED = "shared";
    private static final String PASSWORD = "password";
    private static final Set<String> IRREPLACEABLE = Set.of("dir", "nfs", "cifs", "lvm");
    private static final Set<String> WITH_PASSWORD = Set.of("cifs", "pbs", "esxi");

    /** The keys of every type, and the other parameters of the operations. */
    private static final Set<String> RESERVED =
            Set.of(CONTENT, SHARED, "nodes", "disable", "storage", "type", "digest", "delete", "help", "home", "json");

    /** The audit log records the values of these keys. */
    private static final Set<String> NEVER_SECRET =
            Set.of("path", "server", "export", "share", "username", "vgname", "thinpool");

    /** Returns the rules of a type without a declaration. */
    public static StorageRules undeclared(String type) {
        var keys = StorageType.of(type).keys();
        if (type.equals("rbd")) {
            return new StorageRules(keys.optional(ValueType.TEXT, "keyring"), Set.of("keyring"), Map.of(), false);
        }
        return WITH_PASSWORD.contains(type) || StorageType.SCHEMA.keys(type).isEmpty()
                ? new StorageRules(keys.optional(ValueType.STRING, PASSWORD), Set.of(PASSWORD), Map.of(), false)
                : new StorageRules(keys, Set.of(), Map.of(), false);
    }

    /** Returns the types of Proxmox VE and of the drivers with these service properties. The first valid driver of a type counts. */
    public static SortedMap<String, StorageRules> byType(Collection<Map<String, Object>> drivers) {
        var types = new TreeMap<String, StorageRules>();
        drivers.stream()
                .sorted(Comparator.comparing(driver -> (Long) driver.getOrDefault("service.id", 0L)))
                .forEach(driver -> {
                    if (driver.get(StorageDriver.TYPE) instanceof String type && !IRREPLACEABLE.contains(type)) {
                        try {
                            types.putIfAbsent(type, of(driver));
                        } catch (FormatException _) {
                            // The storage bundle reports it as a fault of the plugin.
                        }
                    }
                });
        StorageType.SCHEMA.types().keySet().forEach(type -> types.computeIfAbsent(type, StorageRules::undeclared));
        return types;
    }

    /** Reads the service properties of a driver. A declaration for a type of Proxmox VE adds to its keys. */
    public static StorageRules of(Map<String, Object> driver) throws FormatException {
        var type = String.valueOf(driver.get(StorageDriver.TYPE));
        var base = undeclared(type);
        if (Stream.of("required", "optional", "secrets", CONTENT, SHARED)
                .allMatch(name -> list(driver, name).isEmpty())) {
            return base;
        }

        var keys =
                (WITH_PASSWORD.contains(type) ? base.keys : StorageType.of(type).keys()).closed();
        var secrets = new TreeSet<>(list(driver, "secrets"));
        for (var secret : secrets) {
            if (NEVER_SECRET.contains(secret) || !name(secret).equals(secret)) {
                throw new FormatException("'" + secret + "' cannot be the name of a secret; choose another");
            }
            keys = keys.optional(ValueType.STRING, secret);
        }
        for (var option : list(driver, "optional")) {
            keys = keys.optional(valueType(option), name(option));
        }
        for (var option : list(driver, "required")) {
            keys = keys.required(valueType(option), name(option));
        }
        keys.type(PASSWORD).ifPresent(_ -> secrets.add(PASSWORD));

        var explicit = new TreeMap<String, String>();
        var content = list(driver, CONTENT);
        if (!content.isEmpty()) {
            StorageType.of("dir").keys().parse(CONTENT, String.join(",", content));
            keys = keys.optional(
                    ValueType.list(ValueType.oneOf(
                            Stream.concat(content.stream(), Stream.of("none")).toArray(String[]::new))),
                    CONTENT);
            explicit.put(CONTENT, content.getFirst());
        }
        for (var shared : list(driver, SHARED)) {
            if (ValueType.BOOLEAN.parse(SHARED, shared).equals(1L)) {
                explicit.put(SHARED, "1");
            }
        }
        return new StorageRules(keys, secrets, explicit, true);
    }

    /** Returns the keys of an existing storage, whose secrets are not in its section and may change. */
    public KeySchema withOptionalSecrets() {
        var result = keys;
        for (var secret : secrets) {
            result = result.optional(keys.type(secret).orElseThrow(), secret);
        }
        return result;
    }

    /** Returns whether the type is declared as always shared. */
    public boolean isShared() {
        return explicit.containsKey(SHARED);
    }

    private static List<String> list(Map<String, Object> driver, String name) {
        return switch (driver.get(StorageOptions.PREFIX_ + name)) {
            case null -> List.of();
            case String[] values -> List.of(values);
            case Collection<?> values -> values.stream().map(String::valueOf).toList();
            case Object value -> List.of(value.toString());
        };
    }

    private static String name(String option) throws FormatException {
        var name = option.split(":", 2)[0];
        if (!name.matches("[a-z][a-z0-9_-]*") || RESERVED.contains(name)) {
            throw new FormatException("the option name '" + name
                    + "' is reserved or invalid; choose one of small letters, digits, '-' and '_'");
        }
        return name;
    }

    private static ValueType valueType(String option) throws FormatException {
        var kind = option.replaceFirst("[^:]*:?", "");
        return switch (kind) {
            case "" -> ValueType.STRING;
            case "integer" -> ValueType.INTEGER;
            case "boolean" -> ValueType.BOOLEAN;
            case "path" -> ValueType.matching("/.*", "an absolute path");
            default -> {
                if (!kind.contains("|")) {
                    throw new FormatException("the option '" + option
                            + "' has an unknown type; use integer, boolean, path, or choices such as a|b");
                }
                yield ValueType.oneOf(kind.split("\\|", -1));
            }
        };
    }
}
