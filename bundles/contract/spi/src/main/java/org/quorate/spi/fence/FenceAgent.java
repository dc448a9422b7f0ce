package org.quorate.spi.fence;

import java.time.Duration;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** Switches what is connected to one kind of device. Thread safe; one call does not know of another. */
@ConsumerType
public interface FenceAgent {
    /** Service property: the name of the agent, as {@code fence_ipmilan}. Of several, the highest ranking is used. */
    String NAME = "fence.agent";

    /**
     * What the agent understands. May block for some seconds.
     *
     * @throws FenceAgentException if it cannot work on this machine
     */
    AgentMetadata metadata() throws FenceAgentException, InterruptedException;

    /**
     * Asks the device for something, and waits for its answer.
     *
     * @param parameters by the names that {@link #metadata} gives them, and no others
     * @param patience after which the attempt is given up; what it did until then is unknown
     */
    AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration patience) throws InterruptedException;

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
