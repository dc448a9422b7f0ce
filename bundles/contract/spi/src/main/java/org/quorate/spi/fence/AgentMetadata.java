package org.quorate.spi.fence;

import java.util.List;
import java.util.Optional;

/**
 * Describes a fence agent and its parameters.
 *
 * @param description a short description
 * @param fabric whether the agent isolates a node from storage or network instead of cutting its power;
 *     {@link AgentAction#ON} must then restore access
 * @param parameters in the agent's order
 */
public record AgentMetadata(String description, boolean fabric, List<Parameter> parameters) {
    /** Copies the parameters. */
    public AgentMetadata {
        parameters = List.copyOf(parameters);
    }

    /**
     * One parameter of an agent.
     *
     * @param name the name that the agent expects
     * @param options aliases: former names, and command-line options without the leading dashes
     * @param description a short description
     */
    public record Parameter(String name, List<String> options, String description) {
        /** Copies the options. */
        public Parameter {
            options = List.copyOf(options);
        }
    }

    /** Finds a parameter by name or alias. Dashes and underscores are equivalent; case is significant. */
    public Optional<Parameter> parameter(String word) {
        var plain = plain(word);
        return parameters.stream()
                .filter(parameter -> plain(parameter.name()).equals(plain))
                .findFirst()
                .or(() -> parameters.stream()
                        .filter(parameter -> parameter.options().stream()
                                .map(AgentMetadata::plain)
                                .anyMatch(plain::equals))
                        .findFirst());
    }

    private static String plain(String word) {
        return word.replace('-', '_');
    }
}
