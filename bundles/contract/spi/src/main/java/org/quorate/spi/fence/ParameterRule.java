package org.quorate.spi.fence;

import java.util.Objects;
import java.util.Optional;

/**
 * Declares that a parameter of a fence agent is required, is secret, or has a default value. For example:
 * {@code ParameterRule.required("password").asSecret()}.
 *
 * @param name the name of a parameter in the agent's {@link AgentMetadata}
 * @param required whether the node refuses to call the agent without the parameter
 * @param secret whether the node removes the value from all text that it logs or returns
 * @param defaultValue passed to the agent if the configuration has no value
 */
public record ParameterRule(String name, boolean required, boolean secret, Optional<String> defaultValue) {
    /** Refuses a required parameter with a default value. */
    public ParameterRule {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(defaultValue, "defaultValue");
        if (required && defaultValue.isPresent()) {
            throw new IllegalArgumentException("parameter '" + name + "' cannot be required and have a default value");
        }
    }

    /** Returns the rule for a parameter that must be configured. */
    public static ParameterRule required(String name) {
        return new ParameterRule(name, true, false, Optional.empty());
    }

    /** Returns the rule for an optional parameter whose value is secret. */
    public static ParameterRule secret(String name) {
        return new ParameterRule(name, false, true, Optional.empty());
    }

    /** Returns the rule for a parameter with a default value. */
    public static ParameterRule defaulted(String name, String value) {
        return new ParameterRule(name, false, false, Optional.of(value));
    }

    /** Returns a copy of this rule that also marks the value as secret. */
    public ParameterRule asSecret() {
        return new ParameterRule(name, required, true, defaultValue);
    }
}
