package org.quorate.fence.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.spi.fence.ParameterRule;

/** One registration of an agent. Every call has a deadline, and no text that it returns or logs contains a secret. */
final class GuardedAgent {
    /** Lets an agent that observes its timeout report the reason itself. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private final FenceAgent agent;
    private final PluginOrigin origin;
    private final boolean checksRequired;

    GuardedAgent(FenceAgent agent, boolean checksRequired) {
        this.agent = agent;
        this.origin = PluginOrigin.of(agent);
        this.checksRequired = checksRequired;
    }

    PluginOrigin origin() {
        return origin;
    }

    /** Returns whether the agent is called even if a required parameter is missing. */
    boolean checksRequired() {
        return checksRequired;
    }

    /**
     * Returns what the agent declares.
     *
     * @throws FenceAgentException if the agent cannot run here, or is faulty
     */
    Declaration declaration(Duration timeout) throws FenceAgentException, InterruptedException {
        try {
            return PluginCalls.call(origin, "FenceAgent.metadata", limit(timeout), FenceAgentException.class, () -> {
                var metadata = agent.metadata();
                var rules = metadata == null ? null : agent.parameterRules();
                if (metadata == null || rules == null) {
                    return null;
                }
                var byName = new HashMap<String, ParameterRule>();
                for (var rule : rules) {
                    var parameter = metadata.parameter(rule.name());
                    if (parameter.isEmpty() || byName.put(parameter.get().name(), rule) != null) {
                        throw new IllegalStateException(
                                "parameterRules() lists '" + rule.name() + "' twice, or metadata() does not list it");
                    }
                }
                var traits =
                        new Traits(metadata.fabric(), agent.actions(), agent.offIsProof(), agent.unfencesAtStart());
                return new Declaration(metadata, byName, traits);
            });
        } catch (PluginFaultException e) {
            throw new FenceAgentException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Runs an action. A fault of the agent is a failure whose effect is unknown.
     *
     * @throws FenceAgentException if the agent declines the action
     */
    AgentAnswer run(AgentAction action, Map<String, String> parameters, Secrets secrets, Duration timeout)
            throws FenceAgentException, InterruptedException {
        try {
            var answer = PluginCalls.call(origin, "FenceAgent.run", limit(timeout), FenceAgentException.class, () -> {
                try {
                    var result = agent.runIfSupported(action, parameters, timeout.isPositive() ? timeout : GRACE);
                    return result instanceof AgentAnswer.Silent(var after) && after == null
                            ? new AgentAnswer.Silent(timeout)
                            : result;
                } catch (FenceAgentException e) {
                    throw new FenceAgentException(secrets.redact(e.getMessage()));
                } catch (Throwable failure) {
                    throw secrets.redactFailure(failure);
                }
            });
            return answer instanceof AgentAnswer.Failed(var reason)
                    ? new AgentAnswer.Failed(secrets.redact(reason))
                    : answer;
        } catch (PluginFaultException e) {
            return new AgentAnswer.Failed(String.valueOf(e.getMessage()));
        }
    }

    /** Returns how long an action waits by design; zero if the agent cannot tell, because the action then reports the reason. */
    Duration waitTime(AgentAction action, Map<String, String> parameters, Secrets secrets, Duration timeout)
            throws InterruptedException {
        try {
            var wait =
                    PluginCalls.call(origin, "FenceAgent.waitTime", limit(timeout), FenceAgentException.class, () -> {
                        try {
                            return agent.waitTime(action, parameters);
                        } catch (FenceAgentException _) {
                            return Duration.ZERO;
                        } catch (Throwable failure) {
                            throw secrets.redactFailure(failure);
                        }
                    });
            return wait.isNegative() ? Duration.ZERO : wait.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : wait;
        } catch (FenceAgentException | PluginFaultException _) {
            return Duration.ZERO;
        }
    }

    /** Rounds up to whole seconds, so that a repeated fault has the same text and is logged once. */
    private static Duration limit(Duration timeout) {
        return Duration.ofSeconds(Math.max(1, Math.ceilDiv(timeout.toMillis(), 1000)))
                .plus(GRACE);
    }
}
