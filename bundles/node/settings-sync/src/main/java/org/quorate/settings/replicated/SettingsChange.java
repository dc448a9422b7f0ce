package org.quorate.settings.replicated;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A validated change of the settings of one PID in one scope.
 *
 * @param reset the keys to remove
 */
record SettingsChange(Map<String, Object> set, List<String> reset) {
    /** The content of the public and of the private file. */
    record Stored(JsonObject open, JsonObject hidden) {
        Set<String> keys() {
            return keysOf(Stream.concat(open.keySet().stream(), hidden.keySet().stream()));
        }
    }

    /**
     * Returns the states to write in order, of which each changes at most one file. Only the last alters the merged settings, so the change is
     * atomic: the others move the affected keys and all secrets from the public file to the private one, which takes precedence.
     */
    List<Stored> steps(Stored before, Predicate<String> secret) {
        var affected = keysOf(Stream.concat(set.keySet().stream(), reset.stream()));
        Predicate<String> moves = secret.or(affected::contains);
        var hiddenKeys = keysOf(before.hidden().keySet().stream());
        var copied = only(before.hidden(), _ -> true)
                .addAll(only(before.open(), moves.and(key -> !hiddenKeys.contains(key))))
                .build();
        var open = only(before.open(), moves.negate()).build();
        var after = only(copied, key -> !affected.contains(key));
        set.forEach((key, value) -> after.add(key, LocalSettingsFile.json(value)));
        return List.of(new Stored(before.open(), copied), new Stored(open, copied), new Stored(open, after.build()));
    }

    /** Returns the keys of members such as {@code port:Integer}. */
    private static Set<String> keysOf(Stream<String> members) {
        return members.map(LocalSettingsFile::withoutType)
                .collect(Collectors.toCollection(() -> new TreeSet<>(SettingType.KEY_ORDER)));
    }

    private static JsonObjectBuilder only(JsonObject object, Predicate<String> keys) {
        var builder = Json.createObjectBuilder();
        object.forEach((name, value) -> {
            if (keys.test(LocalSettingsFile.withoutType(name))) {
                builder.add(name, value);
            }
        });
        return builder;
    }
}
