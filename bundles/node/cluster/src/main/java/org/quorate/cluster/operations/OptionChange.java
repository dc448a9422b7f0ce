package org.quorate.cluster.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.quorate.cluster.operations.DatacenterOptions.DESCRIPTION;
import static org.quorate.cluster.operations.DatacenterOptions.OBJECTS;
import static org.quorate.cluster.operations.DatacenterOptions.TAGS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.pve.edit.SchemaParameters;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.Values;

/**
 * The validated parameters of {@code PUT /cluster/options}.
 *
 * @param values the options as they are stored; an empty value removes its option
 * @param warnings one line for each accepted value that does not have the requested effect
 */
record OptionChange(Map<String, String> values, List<String> warnings) {
    private static final String NEXT_ID = "next-id";
    private static final Pattern PROPERTIES = Pattern.compile("[^\\s\\p{Cc}]{1,256}");

    /** The values that release 0.1.0 accepted, for the options whose schema is stricter now. */
    private static final Map<String, Pattern> RELEASED = Map.of(
            "console",
            Pattern.compile("[a-z0-9]{1,16}"),
            "ha",
            PROPERTIES,
            "migration",
            PROPERTIES,
            NEXT_ID,
            Pattern.compile("(lower|upper)=[0-9]{1,9}(,(lower|upper)=[0-9]{1,9})?"));

    /**
     * Validates a request. A value that {@code GET} returns for the current file is always accepted, and keeps its line as it is.
     *
     * @throws OperationException with status 400 and an error for each unknown or invalid option
     */
    static OptionChange of(Map<String, String> given, byte[] content) {
        var stored = DatacenterConfig.parse(content).options();
        var returned = DatacenterOptions.read(content);
        var values = new TreeMap<String, String>();
        var unchecked = new TreeMap<String, String>();
        var warnings = new ArrayList<String>();
        given.forEach((key, parameter) -> {
            var text = flattened(key, parameter);
            var line = stored.get(key);
            var current = returned.get(key);
            if (key.equals(DESCRIPTION)) {
                values.put(key, text);
            } else if (line != null
                    && current != null
                    && !parameter.isBlank()
                    && text.equals(JsonProperties.text(current))) {
                values.put(key, line);
            } else if (line != null && current instanceof Map<?, ?> object && isNameList(text, object)) {
                values.put(key, line);
                warnings.add(
                        key
                                + " is unchanged, because the request has only the names of its properties; send KEY=VALUE pairs");
            } else {
                releasedProblem(key, text)
                        .ifPresentOrElse(
                                problem -> {
                                    values.put(key, text);
                                    warnings.add(problem);
                                },
                                () -> unchecked.put(key, text));
            }
        });
        var checked = new TreeMap<>(SchemaParameters.validated(DatacenterConfig.SCHEMA, unchecked));
        checked.computeIfPresent(TAGS, (_, tags) -> String.join(";", Values.list(tags)));
        Optional.ofNullable(checked.get(NEXT_ID))
                .flatMap(OptionChange::emptyRange)
                .ifPresent(warnings::add);
        values.putAll(checked);
        return new OptionChange(values, warnings);
    }

    private static String flattened(String key, String parameter) {
        return OBJECTS.contains(key) || key.equals(TAGS) ? JsonProperties.flattened(key, parameter) : parameter;
    }

    /** Form encoders such as that of Python's requests reduce an object to the names of its members. */
    private static boolean isNameList(String text, Map<?, ?> object) {
        return Set.copyOf(List.of(text.split(",", -1))).equals(object.keySet());
    }

    /** Describes an invalid value that release 0.1.0 accepted. */
    private static Optional<String> releasedProblem(String key, String text) {
        var pattern = RELEASED.get(key);
        return pattern != null && pattern.matcher(text).matches()
                ? DatacenterConfig.SCHEMA
                        .problem(key, text)
                        .map(problem ->
                                key + "=" + text + " is stored, but what is invalid in it has no effect: " + problem)
                : Optional.empty();
    }

    private static Optional<String> emptyRange(String range) {
        var file = DatacenterConfig.parse((NEXT_ID + ": " + range).getBytes(UTF_8));
        return file.lowerGuestId() < file.upperGuestId()
                ? Optional.empty()
                : Optional.of(NEXT_ID + " leaves no ID for new guests; set lower to less than upper, which is "
                        + file.upperGuestId());
    }
}
