package org.quorate.fence.config;

import java.util.Map;

/**
 * One device, as it is asked for one node.
 *
 * @param device its name
 * @param agent that knows how to talk to it
 * @param parameters as the file has them: the agent may know them by other names
 */
public record Step(String device, String agent, Map<String, String> parameters) {
    /** Takes a copy of the parameters. */
    public Step {
        parameters = Map.copyOf(parameters);
    }
}
