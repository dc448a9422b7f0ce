package org.quorate.settings.replicated;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.settings.replicated.SettingTypes.Described;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/**
 * The settings of a plugin's PID on one node, with secrets masked.
 *
 * @param bundle the bundle that describes the PID; empty if none does
 * @param factory whether this stands for the configurations {@code PID~NAME}
 * @param notes the values that are ignored or overridden
 */
public record SettingsView(
        String pid, String name, String bundle, boolean factory, String node, List<Key> keys, List<String> notes)
        implements Reply {
    /** An allowed value. */
    public record Choice(String value, String label) implements Reply {}

    /**
     * One key.
     *
     * @param type a Metatype type in lower case, such as {@code integer}
     * @param expected the valid values in words
     * @param source where the value comes from: {@code default}, {@code product}, {@code local}, {@code cluster} or {@code node}
     * @param cluster the value that is stored for all nodes
     */
    public record Key(
            String key,
            String name,
            String description,
            String type,
            boolean list,
            boolean secret,
            List<Choice> options,
            Optional<String> min,
            Optional<String> max,
            String expected,
            String value,
            String source,
            Optional<String> cluster,
            @JsonName("default") String defaultValue)
            implements Reply {
        static Key of(MergedSettings settings, SettingType type) {
            var shown = settings.isSecret(type) ? type.asSecret() : type;
            Function<MergedSettings.Value, String> display = value -> shown.display(value.value());
            var standard =
                    settings.value(type, Layer::isDefault).map(display).orElseGet(() -> shown.display(type.defaults()));
            var effective = settings.value(type, _ -> true);
            return new Key(
                    type.key(),
                    type.name(),
                    type.description(),
                    type.type().getSimpleName().toLowerCase(Locale.ROOT),
                    type.list(),
                    shown.isSecret(),
                    type.choices().entrySet().stream()
                            .map(choice -> new Choice(choice.getKey(), choice.getValue()))
                            .toList(),
                    Optional.ofNullable(type.min()),
                    Optional.ofNullable(type.max()),
                    type.expected(),
                    effective.map(display).orElse(standard),
                    effective
                            .map(value -> value.layer().source())
                            .orElse(Layer.Source.DEFAULT)
                            .label(),
                    settings.value(type, layer -> layer.source() == Layer.Source.CLUSTER)
                            .map(display),
                    standard);
        }

        SettingsCommands.Setting setting(String origin) {
            return new SettingsCommands.Setting(key, value, origin, defaultValue, expected, description);
        }
    }

    static SettingsView of(String pid, String node, PluginSettings.State state, List<String> furtherNotes) {
        var settings = state.settings();
        var notes = new ArrayList<String>();
        if (!state.used()) {
            notes.add("no plugin on " + node + " uses " + pid + "; its settings are checked and applied when one does");
        }
        state.problems().forEach(problem -> notes.add(problem.message() + "; " + problem.remedy()));
        notes.addAll(settings.notes());
        notes.addAll(furtherNotes);
        return new SettingsView(
                pid,
                settings.described().map(Described::name).orElse(""),
                settings.described().map(Described::bundle).orElse(""),
                settings.described().filter(Described::factory).isPresent() && !pid.contains("~"),
                node,
                settings.types().stream().map(type -> Key.of(settings, type)).toList(),
                notes);
    }
}
