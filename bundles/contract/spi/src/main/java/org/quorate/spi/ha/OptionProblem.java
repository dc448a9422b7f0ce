package org.quorate.spi.ha;

import java.util.Objects;

/**
 * A problem that {@link ResourceRuntime#inspect} has found. The log and {@code ha:status} report it, and the resource is still managed.
 *
 * @param option the key; empty if the problem concerns no single line
 * @param message the problem and the remedy
 * @param refuse whether commands refuse a change that adds the problem, even with {@link ResourceRuntime#WARN_ONLY}
 */
public record OptionProblem(String option, String message, boolean refuse) {
    /** Rejects missing texts. */
    public OptionProblem {
        Objects.requireNonNull(option, "option");
        Objects.requireNonNull(message, "message");
    }
}
