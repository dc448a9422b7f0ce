package org.quorate.ha;

import java.util.Map;

/**
 * A service, rule or group as it is written in its file.
 *
 * @param values the values by key; a key without a value maps to the empty string
 * @param errors what is invalid or has no effect, by key; {@code section} stands for the section as a whole
 * @param digest the SHA-1 of the whole file
 */
public record HaSection(
        String type, String name, Map<String, String> values, Map<String, String> errors, String digest) {
    /** Copies the maps. */
    public HaSection {
        values = Map.copyOf(values);
        errors = Map.copyOf(errors);
    }

    /** Returns {@code TYPE:NAME}. */
    public String id() {
        return type + ":" + name;
    }
}
