package org.quorate.fence.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;

/**
 * The agents of one name, highest ranking first. An action goes to the first agent that knows all parameters and does
 * not decline it. A failure of that agent is final.
 *
 * @param given the parameters, with the names that the administrator used
 * @param remedy appended to the error if no agent accepts the action
 */
record AgentChain(List<FenceAgent> agents, Map<String, String> given, String remedy) implements FenceAgent {
    /** Returns the metadata of the first agent that knows all parameters. */
    @Override
    public AgentMetadata metadata() throws FenceAgentException, InterruptedException {
        var problem = "";
        for (var agent : agents) {
            try {
                var metadata = agent.metadata();
                translate(metadata);
                return metadata;
            } catch (FenceAgentException | RuntimeException e) { // a faulty plugin must not hide the other agents
                problem = String.valueOf(e.getMessage());
            }
        }
        throw new FenceAgentException(problem + remedy);
    }

    /** Runs the action with {@link #given}, which is translated for each agent; {@code parameters} is not used. */
    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var left = timeout;
        var problems = new ArrayList<String>();
        for (var agent : agents) {
            Map<String, String> translated;
            try {
                translated = translate(agent.metadata());
            } catch (FenceAgentException | RuntimeException e) {
                problems.add(String.valueOf(e.getMessage()));
                continue;
            }
            try {
                return agent.runIfSupported(action, translated, left);
            } catch (FenceAgentException e) {
                problems.add(String.valueOf(e.getMessage()));
                left = Duration.ofNanos(deadline - System.nanoTime());
            }
        }
        return new AgentAnswer.Failed(String.join("; ", problems) + remedy);
    }

    /** Returns the parameters with the names that an agent uses. */
    Map<String, String> translate(AgentMetadata metadata) throws FenceAgentException {
        var parameters = new TreeMap<String, String>();
        for (var entry : given.entrySet()) {
            var parameter = metadata.parameter(entry.getKey())
                    .orElseThrow(() -> new FenceAgentException("its agent has no parameter '" + entry.getKey() + "'"));
            parameters.put(parameter.name(), entry.getValue());
        }
        return parameters;
    }
}
