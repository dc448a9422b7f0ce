package org.quorate.spi.fence;

import java.util.List;
import java.util.Optional;

/**
 * What an agent is and understands.
 *
 * @param description in a few words
 * @param fabric whether it cuts a node off from storage or network, and not from power: it must be let in again by {@link AgentAction#ON}
 * @param parameters in the order of the agent
 */
public record AgentMetadata(String description, boolean fabric, List<Parameter> parameters) {
    /** Takes a copy of the parameters. */
    public AgentMetadata {
        parameters = List.copyOf(parameters);
    }

    /**
     * One parameter.
     *
     * @param name as the agent wants it
     * @param options other words for it: older names, and those of its command line without dashes
     * @param description in a few words
     */
    public record Parameter(String name, List<String> options, String description) {
        /** Takes a copy of the options. */
        public Parameter {
            options = List.copyOf(options);
        }
    }

    /** The parameter that is meant by a word; dashes and underscores are the same, upper and lower case are not. */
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
