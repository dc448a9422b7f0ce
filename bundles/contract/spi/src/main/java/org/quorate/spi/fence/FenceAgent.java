package org.quorate.spi.fence;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
     * Returns the actions that the agent supports; by default all. The node requests no other action. Without
     * {@link AgentAction#ON}, a reboot ends when the node is off. Without {@link AgentAction#STATUS}, the device cannot be
     * tested, and fences only if {@link #offIsProof} is true. May block for several seconds.
     *
     * @throws FenceAgentException if the agent cannot run on this machine
     */
    default Set<AgentAction> actions() throws FenceAgentException, InterruptedException {
        return Set.of(AgentAction.values());
    }

    /**
     * Returns whether {@link AgentAnswer.Done} for {@link AgentAction#OFF} proves by itself that the node has stopped, for
     * example because its watchdog has expired. The node then sends no status query afterwards. The default is false. May
     * block for several seconds.
     *
     * @throws FenceAgentException if the agent cannot run on this machine
     */
    default boolean offIsProof() throws FenceAgentException, InterruptedException {
        return false;
    }

    /**
     * Returns whether each node must run {@link AgentAction#ON} for itself before it starts services, for example to
     * register its key with the storage. The default is false. May block for several seconds.
     *
     * @throws FenceAgentException if the agent cannot run on this machine
     */
    default boolean unfencesAtStart() throws FenceAgentException, InterruptedException {
        return false;
    }

    /**
     * Returns how long an action waits by design, such as the time until a watchdog expires; by default zero. The node
     * adds it to the action's timeout, up to ten minutes. May read from the device, but must not change it.
     *
     * @param parameters as for {@link #run}
     * @throws FenceAgentException if the time cannot be determined; the action then has the usual timeout
     */
    default Duration waitTime(AgentAction action, Map<String, String> parameters)
            throws FenceAgentException, InterruptedException {
        return Duration.ZERO;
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
