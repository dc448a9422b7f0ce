package org.quorate.settings.replicated;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.spi.operation.OperationException;

/** Validates the new values of one call. Messages never contain a secret. */
final class Assignments {
    static final int MAX_CHARS = 65_536;
    static final String KEY = "\\.?[\\w$][\\w$.-]{0,200}";

    private final MergedSettings settings;
    private final boolean force;
    private final Map<String, Object> values = new TreeMap<>(SettingType.KEY_ORDER);
    private final Map<String, String> errors = new TreeMap<>();

    /** @param force whether unknown keys are accepted, as text */
    Assignments(MergedSettings settings, boolean force) {
        this.settings = settings;
        this.force = force;
    }

    /** Adds {@code KEY=VALUE}. A secret is refused if other users can see the argument. */
    void addPair(String pair, boolean visible) {
        var parts = pair.split("=", 2);
        if (parts.length < 2 || !parts[0].matches(KEY)) {
            errors.put("set", "each value must have the form KEY=VALUE");
        } else if (visible
                && !parts[1].isEmpty()
                && settings.find(parts[0])
                        .orElseGet(() -> SettingType.like(parts[0], ""))
                        .isSecret()) {
            errors.put(
                    parts[0],
                    "other users can see arguments; use --secret " + parts[0]
                            + ", and type the value or pipe it to standard input");
        } else {
            add(parts[0], parts[1]);
        }
    }

    /** Adds secrets. One key takes the whole input without its final line break; several take a line each. */
    void addSecrets(List<String> keys, String input) {
        var text = input.replaceFirst("\\r?\\n\\z", "");
        var secrets = keys.size() == 1 ? List.of(text) : text.lines().toList();
        if (secrets.size() != keys.size() || secrets.contains("") || text.length() > MAX_CHARS) {
            errors.put(
                    "secret",
                    "standard input must have one value for each --secret, and at most " + MAX_CHARS + " characters");
            return;
        }
        for (int i = 0; i < keys.size(); i++) {
            if (isPlain(keys.get(i))) {
                errors.put(
                        keys.get(i),
                        "the plugin does not declare it as a password, so it would be shown; use KEY=VALUE");
            } else {
                add(keys.get(i), secrets.get(i));
            }
        }
    }

    private boolean isPlain(String key) {
        return settings.find(key).filter(settings::isKnownToBePlain).isPresent();
    }

    private void add(String key, String text) {
        try {
            var type = force && settings.find(key).isEmpty() ? SettingType.like(key, "") : settings.type(key);
            if (values.put(type.key(), type.parse(text)) != null) {
                errors.put(key, "is given twice");
            }
        } catch (BadSettingsException e) {
            errors.put(
                    key,
                    String.valueOf(e.getMessage()).replaceFirst("^\\S+: ", "")
                            + (settings.find(key).isEmpty() ? "; to store it unchecked, add --force" : ""));
        }
    }

    /** Returns the change, or throws an {@link OperationException} with all problems by key. */
    SettingsChange change(List<String> reset) {
        reset.stream().filter(values::containsKey).forEach(key -> errors.put(key, "cannot be both set and reset"));
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
        }
        return new SettingsChange(values, reset);
    }

    /** Returns the values for the audit log, each after a space. Text is omitted, because a URL can contain a password. */
    String summary() {
        return values.entrySet().stream()
                .map(entry -> " " + entry.getKey() + "="
                        + (isPlain(entry.getKey())
                                        && !(entry.getValue() instanceof String || entry.getValue() instanceof String[])
                                ? SettingType.text(entry.getValue())
                                : "***"))
                .collect(Collectors.joining());
    }
}
