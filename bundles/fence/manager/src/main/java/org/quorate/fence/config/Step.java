package org.quorate.fence.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One device, as it is asked for one node.
 *
 * @param device its name
 * @param agent that knows how to talk to it
 * @param parameters as the file has them: the agent may know them by other names
 * @param deviceLine number of the {@code device} line
 * @param connectLine number of the {@code connect} line
 * @param staysOff whether {@code action=off} is set, so that a reboot does not power the node on again
 * @param unfence the value of {@code unfence}, which overrides whether the agent requires unfencing at start
 * @param file the file that the line numbers refer to
 */
public record Step(
        String device,
        String agent,
        Map<String, String> parameters,
        int deviceLine,
        int connectLine,
        boolean staysOff,
        Optional<Boolean> unfence,
        String file) {
    /** Creates a step of the active file, without {@code action} and {@code unfence}. */
    public Step(String device, String agent, Map<String, String> parameters, int deviceLine, int connectLine) {
        this(device, agent, parameters, deviceLine, connectLine, false, Optional.empty(), FenceConfig.PATH);
    }

    /** Returns a copy with additional parameters, which replace those of the same name. */
    public Step with(Map<String, String> additional) {
        var all = new HashMap<>(parameters);
        all.putAll(additional);
        return new Step(device, agent, all, deviceLine, connectLine, staysOff, unfence, file);
    }

    /** Takes a copy of the parameters. */
    public Step {
        parameters = Map.copyOf(parameters);
    }
}
