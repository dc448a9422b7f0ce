package org.quorate.fence.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.fence.config.Step;
import org.quorate.fence.service.Declaration.Binding;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.FenceAgentException;

/**
 * The agents of one device, highest ranking first. An action goes to the first agent that accepts the parameters and does not decline
 * it. A failure of that agent is final, unless its bundle was stopped meanwhile. Not thread safe.
 */
final class AgentChain implements Call.Device {
    private final Agents agents;
    private final Step step;
    private final Optional<String> password;

    // Each agent is asked for its metadata once.

    private final Map<GuardedAgent, Binding> bindings = new HashMap<>();
    private final Map<GuardedAgent, String> refusals = new HashMap<>();

    /** The agent that {@link #first} selected. */
    private @Nullable GuardedAgent selected;

    private boolean lastOffIsProof;

    AgentChain(Agents agents, Step step, Optional<String> password) {
        this.agents = agents;
        this.step = step;
        this.password = password;
    }

    /** Returns the binding of the first agent that accepts the parameters. */
    Binding first(Duration timeout) throws FenceAgentException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var problems = new LinkedHashSet<String>();
        var candidates = candidates(deadline);
        for (var agent : candidates) {
            try {
                var binding = bind(agent, candidates, deadline);
                selected = agent;
                return binding;
            } catch (FenceAgentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        throw new FenceAgentException(String.join("; ", problems) + remedy());
    }

    @Override
    public String missing() {
        var binding = bindings.get(selected);
        return binding == null ? "" : binding.missing();
    }

    @Override
    public Duration waitTime(AgentAction action, Duration timeout) throws InterruptedException {
        var agent = selected;
        var binding = bindings.get(agent);
        return agent == null || binding == null
                ? Duration.ZERO
                : agent.waitTime(action, binding.parameters(), binding.secrets(), Agents.metadataTimeout(timeout));
    }

    @Override
    public boolean lastOffIsProof() {
        return lastOffIsProof;
    }

    @Override
    public AgentAnswer run(AgentAction action, Duration timeout) throws InterruptedException {
        lastOffIsProof = false;
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            return run(action, candidates(deadline), deadline);
        } catch (FenceAgentException e) {
            return new AgentAnswer.Failed(String.valueOf(e.getMessage()));
        }
    }

    private AgentAnswer run(AgentAction action, List<GuardedAgent> candidates, long deadline)
            throws InterruptedException {
        var problems = new ArrayList<String>();
        for (var agent : candidates) {
            try {
                var binding = bind(agent, candidates, deadline);
                if (!binding.traits().supports(action)) {
                    return new AgentAnswer.Failed("its agent does not support the action " + action);
                }
                var answer = agent.run(action, binding.parameters(), binding.secrets(), left(deadline));
                lastOffIsProof = binding.traits().offIsProof();
                if (answer instanceof AgentAnswer.Failed(var reason)) {
                    if (!agents.isRegistered(agent) && left(deadline).isPositive()) {
                        return run(action, left(deadline));
                    }
                    return new AgentAnswer.Failed(withMissing(reason, candidates));
                }
                return answer;
            } catch (FenceAgentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new AgentAnswer.Failed(String.join("; ", problems) + remedy());
    }

    /** A missing parameter is the likely cause of a failure. */
    private String withMissing(String reason, List<GuardedAgent> candidates) {
        return candidates.stream()
                .flatMap(agent -> Optional.ofNullable(bindings.get(agent)).stream())
                .map(Binding::missing)
                .filter(missing -> !missing.isEmpty())
                .findFirst()
                .map(missing -> reason + "; " + missing)
                .orElse(reason);
    }

    private List<GuardedAgent> candidates(long deadline) throws FenceAgentException, InterruptedException {
        var candidates = agents.await(step.agent(), left(deadline));
        if (candidates.isEmpty()) {
            throw new FenceAgentException(Agents.notInstalled(step.agent()));
        }
        return candidates;
    }

    private Binding bind(GuardedAgent agent, List<GuardedAgent> candidates, long deadline)
            throws FenceAgentException, InterruptedException {
        var refusal = refusals.get(agent);
        if (refusal != null) {
            throw new FenceAgentException(refusal);
        }
        var binding = bindings.get(agent);
        if (binding == null) {
            // An agent that blocks leaves time for those after it.
            var share = left(deadline).dividedBy(candidates.size() - candidates.indexOf(agent));
            try {
                binding = agent.declaration(Agents.metadataTimeout(share)).bind(step, password);
            } catch (FenceAgentException e) {
                refusals.put(agent, String.valueOf(e.getMessage()));
                throw e;
            }
            bindings.put(agent, binding);
        }
        if (!binding.missing().isEmpty() && !agent.checksRequired()) {
            throw new FenceAgentException(binding.missing());
        }
        return binding;
    }

    private String remedy() {
        boolean incomplete = bindings.values().stream()
                .anyMatch(binding -> !binding.missing().isEmpty());
        return incomplete || agents.hasProgram(step.agent())
                ? ""
                : "; the program " + step.agent() + " would be used instead, but is not installed on this node"
                        + " (package fence-agents)";
    }

    private static Duration left(long deadline) {
        return Duration.ofNanos(deadline - System.nanoTime());
    }
}
