package org.quorate.spi.fence;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** Controls one type of fence device. Implementations must be thread safe, and calls are independent of each other. */
@ConsumerType
public interface FenceAgent {
    /**
     * Service property with the agent's name, such as {@code fence_ipmilan}. Among agents of the same name, the one
     * with the highest service ranking is used.
     */
    String NAME = "fence.agent";

    /**
     * Service property that is {@code true} if the agent checks its required parameters itself, for example because they
     * depend on other parameters. The node then calls the agent without them, and reports them only if the call fails.
     */
    String CHECKS_REQUIRED = "fence.checks.required";

    /**
     * Returns the agent's description and parameters. May block for several seconds.
     *
     * @throws FenceAgentException if the agent cannot run on this machine
     */
    AgentMetadata metadata() throws FenceAgentException, InterruptedException;

    /**
     * Returns which parameters of {@link #metadata} are required, secret or defaulted, with one rule at most for each. A
     * parameter without a rule is optional. May block for several seconds.
     *
     * @throws FenceAgentException if the agent cannot run on this machine
     */
    default List<ParameterRule> parameterRules() throws FenceAgentException, InterruptedException {
        return List.of();
    }

    /**
     * Performs an action on the device and waits for the result.
     *
     * @param parameters only parameters from {@link #metadata}, under the names given there; includes the required
     *     and defaulted parameters of {@link #parameterRules}
     * @param timeout maximum duration; when it expires the attempt is abandoned and its effect is unknown
     */
    AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) throws InterruptedException;

    /**
     * Runs the action like {@link #run}, or declines it so that the caller can use the agent of the same name with the
     * next lower ranking. The default never declines.
     *
     * @throws FenceAgentException if this agent does not support a parameter value or the device's protocol; the device
     *     has not been changed
     */
    default AgentAnswer runIfSupported(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws FenceAgentException, InterruptedException {
        return run(action, parameters, timeout);
    }
}
