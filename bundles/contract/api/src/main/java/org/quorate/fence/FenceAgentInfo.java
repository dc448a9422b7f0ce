package org.quorate.fence;

import java.util.List;
import java.util.Optional;

/**
 * Describes a fence agent on this node.
 *
 * @param name the agent's name in {@code ha/fence.cfg}
 * @param provider the bundle that provides the agent
 * @param description a short description, or why the agent cannot be used
 */
public record FenceAgentInfo(String name, String provider, String description, List<Parameter> parameters) {
    /** Copies the parameters. */
    public FenceAgentInfo {
        parameters = List.copyOf(parameters);
    }

    /**
     * One parameter of an agent.
     *
     * @param defaultValue masked if the parameter is secret
     */
    public record Parameter(
            String name, String description, boolean required, boolean secret, Optional<String> defaultValue) {}
}
