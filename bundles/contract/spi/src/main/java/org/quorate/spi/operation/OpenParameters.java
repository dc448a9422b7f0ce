package org.quorate.spi.operation;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parameters of a call that its operation does not declare. The operation must validate the names and values. Each parameter occurs once,
 * with at most {@value #MAX_VALUE_CHARS} characters. The audit log has the values of a successful call, unless their names suggest a secret.
 *
 * @param values sorted by name; a JSON boolean is {@code true} or {@code false}
 */
public record OpenParameters(Map<String, String> values) {
    /** The maximum length of a value. */
    public static final int MAX_VALUE_CHARS = 65_536;

    /** Copies the values. */
    public OpenParameters {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }
}
