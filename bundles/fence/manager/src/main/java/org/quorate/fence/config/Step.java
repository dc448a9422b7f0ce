package org.quorate.fence.config;

import java.util.Map;

/**
 * One device, as it is asked for one node.
 *
 * @param device its name
 * @param agent that knows how to talk to it
 * @param parameters as the file has them: the agent may know them by other names
 * @param deviceLine number of the {@code device} line
 * @param connectLine number of the {@code connect} line
 */
public record Step(String device, String agent, Map<String, String> parameters, int deviceLine, int connectLine) {
    /** Takes a copy of the parameters. */
    public Step {
        parameters = Map.copyOf(parameters);
    }
}
