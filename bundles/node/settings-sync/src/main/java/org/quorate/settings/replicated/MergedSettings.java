package org.quorate.settings.replicated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.input.Excerpt;
import org.quorate.settings.replicated.SettingTypes.Described;

/** Merges the layers of one PID key by key, and explains each value that has no effect. Has no I/O, and is not changed after construction. */
final class MergedSettings {
    /** Keys that Declarative Services and File Install define for all PIDs. */
    private static final Pattern GENERIC =
            Pattern.compile(".*\\.(target|cardinality\\.minimum)|service\\.ranking|felix\\.fileinstall\\.filename");

    /** A valid value and its origin. */
    record Value(Object value, Layer layer) {}

    private final String pid;
    private final Optional<Described> described;
    private final List<SettingType> types = new ArrayList<>();
    private final Map<String, SettingType> byKey = new TreeMap<>(SettingType.KEY_ORDER);
    private final Map<String, List<Value>> values = new HashMap<>();
    private final List<Finding> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Takes the layers by ascending precedence. Without a description, all keys are valid. */
    MergedSettings(String pid, Optional<Described> described, List<Layer> layers) {
        this.pid = pid;
        this.described = described;
        described.ifPresent(description -> description.keys().forEach(this::declare));
        for (var layer : layers) {
            new TreeMap<>(layer.values()).forEach((key, value) -> add(layer, key, value));
        }
    }

    private void declare(SettingType type) {
        types.add(type);
        byKey.put(type.key(), type);
    }

    private void add(Layer layer, String key, Object given) {
        if (!byKey.containsKey(key) && (isOpen(key) || !layer.isReplicated())) {
            declare(SettingType.like(key, given));
            if (!isOpen(key)) {
                notes.add(layer.place() + ": the plugin does not describe " + key + "; check its spelling");
            }
        }
        var target = pid + Scope.of(layer.place()).option();
        try {
            var type = type(key);
            // The component receives these as they are if no other layer exists, so they must not change when one
            // appears.
            boolean asGiven = layer.source() == Layer.Source.DEFAULT || layer.source() == Layer.Source.LOCAL;
            var value = new Value(asGiven ? given : (hides(type, layer) ? type.asSecret() : type).accept(given), layer);
            value(type, _ -> true)
                    .filter(lower -> !lower.layer().isDefault())
                    .ifPresent(lower ->
                            notes.add(lower.layer().place() + ": " + key + " is overridden by " + layer.place()));
            values.computeIfAbsent(type.key(), _ -> new ArrayList<>()).addFirst(value);
            if (layer.isPublic() && type.isSecret() && !SettingType.text(given).isEmpty()) {
                problems.add(Finding.ofCluster(
                        Severity.WARNING,
                        layer.place() + ": the secret " + key + " is readable by the group www-data",
                        "replace it with 'quorate plugin settings set " + target + " --secret " + key + "'"));
            }
        } catch (BadSettingsException e) {
            problems.add(Finding.ofCluster(
                    Severity.WARNING,
                    layer.place() + ": " + e.getMessage() + "; the value is ignored",
                    layer.isDefault()
                            ? "ask the vendor to correct the default"
                            : "correct it, or run 'quorate plugin settings reset " + target + " " + key + "'"));
        }
    }

    private boolean isOpen(String key) {
        return described.isEmpty() || GENERIC.matcher(key).matches();
    }

    /** Refuses a value that a further layer could not apply. */
    void check(String key, Object value) throws BadSettingsException {
        if (byKey.containsKey(key) || !isOpen(key)) {
            type(key).accept(value);
        }
    }

    /** Returns the type of a key, whatever its case and with or without its leading dot. */
    Optional<SettingType> find(String key) {
        return Optional.ofNullable(byKey.get(key));
    }

    SettingType type(String key) throws BadSettingsException {
        return find(key)
                .orElseThrow(() -> new BadSettingsException(Excerpt.of(key, 100) + ": is unknown"
                        + (types.isEmpty() ? "" : "; valid keys are " + String.join(", ", byKey.keySet()))));
    }

    /** Returns the described keys in their order, and then the others. */
    List<SettingType> types() {
        return Collections.unmodifiableList(types);
    }

    Optional<Described> described() {
        return described;
    }

    /** Returns the value that takes precedence among some layers. */
    Optional<Value> value(SettingType type, Predicate<Layer> among) {
        return values.getOrDefault(type.key(), List.of()).stream()
                .filter(value -> among.test(value.layer()))
                .findFirst();
    }

    /** Returns whether the values of a key must be masked. */
    boolean isSecret(SettingType type) {
        return type.isSecret() || value(type, layer -> hides(type, layer)).isPresent();
    }

    private boolean hides(SettingType type, Layer layer) {
        return Scope.isPrivate(layer.place()) && !isKnownToBePlain(type);
    }

    /** Text may be a secret unless Metatype describes it otherwise. */
    boolean isKnownToBePlain(SettingType type) {
        return !type.isSecret()
                && (type.type() != String.class
                        || described
                                .filter(description -> description.keys().contains(type))
                                .isPresent());
    }

    /** Returns the properties for Configuration Admin. */
    Map<String, Object> properties() {
        var properties = new TreeMap<String, Object>();
        values.forEach(
                (key, candidates) -> properties.put(key, candidates.getFirst().value()));
        return properties;
    }

    boolean hasSameProperties(MergedSettings other) {
        var own = properties();
        var others = other.properties();
        return own.keySet().equals(others.keySet())
                && own.keySet().stream().allMatch(key -> Objects.deepEquals(own.get(key), others.get(key)));
    }

    /** Returns the invalid values and the exposed secrets. */
    List<Finding> problems() {
        return List.copyOf(problems);
    }

    /** Returns remarks on values that may be intended. */
    List<String> notes() {
        return List.copyOf(notes);
    }
}
