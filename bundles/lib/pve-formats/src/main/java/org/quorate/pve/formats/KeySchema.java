package org.quorate.pve.formats;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The keys of a section type, a property string or a flat file. Each method that adds keys returns a copy.
 *
 * <pre>{@code KeySchema.EMPTY.required(STRING, "server").optional(BOOLEAN, "disable", "shared")}</pre>
 */
public final class KeySchema {
    /** The schema without keys. */
    public static final KeySchema EMPTY = new KeySchema(Map.of(), false);

    private record Key(ValueType type, boolean required, String unapplied) {}

    private final Map<String, Key> keys;
    private final boolean open;

    private KeySchema(Map<String, Key> keys, boolean open) {
        this.keys = Map.copyOf(keys);
        this.open = open;
    }

    /** Adds keys that may be absent. */
    public KeySchema optional(ValueType type, String... names) {
        return with(new Key(type, false, ""), names);
    }

    /** Adds keys that must be present. */
    public KeySchema required(ValueType type, String... names) {
        return with(new Key(type, true, ""), names);
    }

    /**
     * Adds keys that are valid in Proxmox VE but have no effect here. {@link #problem} reports them, and {@link #parse} accepts them.
     *
     * @param reason completes "KEY has no effect: "
     */
    public KeySchema unapplied(String reason, ValueType type, String... names) {
        return with(new Key(type, false, reason), names);
    }

    /** Accepts unknown keys as strings, unless they differ from a known key only in letter case. */
    public KeySchema open() {
        return new KeySchema(keys, true);
    }

    /** Refuses unknown keys. */
    public KeySchema closed() {
        return new KeySchema(keys, false);
    }

    private KeySchema with(Key key, String... names) {
        var all = new HashMap<>(keys);
        for (var name : names) {
            all.put(name, key);
        }
        return new KeySchema(all, open);
    }

    /** Returns the known keys. */
    public SortedSet<String> keys() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(keys.keySet()));
    }

    /** Returns the keys that must be present. */
    public Set<String> requiredKeys() {
        return keys.entrySet().stream()
                .filter(key -> key.getValue().required())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the type of a key, if the key is known. */
    public Optional<ValueType> type(String key) {
        return Optional.ofNullable(keys.get(key)).map(Key::type);
    }

    /**
     * Validates and converts one value.
     *
     * @throws FormatException if the key is unknown or the value is invalid
     */
    public Object parse(String key, String value) throws FormatException {
        var known = keys.get(key);
        if (known != null) {
            return known.type().parse(key, value);
        }
        if (open && keys.keySet().stream().noneMatch(key::equalsIgnoreCase)) {
            return value;
        }
        var hint = Spelling.hint(key, keys.keySet());
        throw new FormatException("unknown key '" + key + "'" + (hint.isEmpty() ? "; remove it" : hint));
    }

    /** Describes an unknown or unapplied key, an invalid value, or an invisible character in a value that is not free text. */
    public Optional<String> problem(String key, String value) {
        try {
            parse(key, value);
        } catch (FormatException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        var known = keys.get(key);
        if (known != null && !known.unapplied().isEmpty()) {
            return Optional.of(key + " has no effect: " + known.unapplied());
        }
        return InvisibleCharacters.find(value)
                .filter(_ -> known == null || !known.type().equals(ValueType.TEXT))
                .map(name -> key + " contains the invisible character " + name + "; remove it");
    }

    /**
     * Converts values, in their order. An unknown key keeps its string. An invalid value is omitted, so that a key always has the same
     * JSON type.
     */
    public Map<String, Object> typed(Map<String, String> values) {
        var typed = new LinkedHashMap<String, Object>();
        values.forEach((key, value) -> convert(key, value).ifPresent(converted -> typed.put(key, converted)));
        return Collections.unmodifiableMap(typed);
    }

    private Optional<Object> convert(String key, String value) {
        try {
            return Optional.of(type(key).orElse(ValueType.STRING).parse(key, value));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
