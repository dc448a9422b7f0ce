package org.quorate.events;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.access.UserConfig;

/**
 * Describes what happened. The {@link EventLog} adds where and when.
 *
 * @param type a stable, dotted name in lower case, such as {@code quorum.lost}; a plugin uses a prefix of its own
 * @param message one line for an operator, without secrets
 * @param actor the user or plugin that requested the action; empty if it was automatic
 * @param reason the explanation that the actor or the subsystem gave; may be empty
 * @param cause the id of the event that triggered this one; empty if it is unknown or there is none
 * @param data the fields that the type defines; each value is a {@link String}, a {@link Long} or a {@link Boolean}
 */
public record Occurrence(
        String type,
        Severity severity,
        String message,
        String actor,
        String reason,
        String cause,
        Map<String, Object> data) {
    private static final Pattern TYPE = Pattern.compile("[a-z][a-z0-9_-]{0,31}(\\.[a-z0-9_-]{1,32}){1,4}");

    /**
     * Copies the data.
     *
     * @throws IllegalArgumentException if the type is malformed, or a value has another class
     */
    public Occurrence {
        if (!TYPE.matcher(type).matches()) {
            throw new IllegalArgumentException("invalid event type '" + type
                    + "': use two to five lower-case words separated by dots, such as acme.backup.failed");
        }
        data = Collections.unmodifiableMap(new TreeMap<>(data));
        data.forEach((key, value) -> {
            if (!(value instanceof String || value instanceof Long || value instanceof Boolean)) {
                throw new IllegalArgumentException(
                        "field '" + key + "' of event " + type + " must be a String, Long or Boolean");
            }
        });
    }

    /** Creates an automatic occurrence without reason, cause or data. */
    public static Occurrence of(String type, Severity severity, String message) {
        return new Occurrence(type, severity, message, "", "", "", Map.of());
    }

    /** Returns a copy with a text field. */
    public Occurrence with(String key, String value) {
        return withValue(key, value);
    }

    /** Returns a copy with a numeric field. */
    public Occurrence with(String key, long value) {
        return withValue(key, value);
    }

    /** Returns a copy with a boolean field. */
    public Occurrence with(String key, boolean value) {
        return withValue(key, value);
    }

    private Occurrence withValue(String key, Object value) {
        var extended = new TreeMap<>(data);
        extended.put(key, value);
        return new Occurrence(type, severity, message, actor, reason, cause, extended);
    }

    /** Returns a copy with an actor, or without one for {@link UserConfig#AUTOMATIC}. */
    public Occurrence withActor(String actor) {
        return new Occurrence(
                type, severity, message, actor.equals(UserConfig.AUTOMATIC) ? "" : actor, reason, cause, data);
    }

    /** Returns a copy with a reason. */
    public Occurrence withReason(String reason) {
        return new Occurrence(type, severity, message, actor, reason, cause, data);
    }

    /** Returns a copy with the id of the triggering event. */
    public Occurrence withCause(String cause) {
        return new Occurrence(type, severity, message, actor, reason, cause, data);
    }

    /** Returns a field as text; empty if it is absent. */
    public String text(String key) {
        return String.valueOf(data.getOrDefault(key, ""));
    }

    /** Returns a numeric field, or the fallback if the field is absent or not a number. */
    public long number(String key, long fallback) {
        return data.get(key) instanceof Long number ? number : fallback;
    }
}
