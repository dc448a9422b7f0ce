package org.quorate.fence.service;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;

/** The agents that are there. */
final class Agents {
    private static final String RANKING = "service.ranking";

    private final Map<FenceAgent, Named> agents = new ConcurrentHashMap<>();

    private record Named(List<String> names, int ranking) {}

    void add(FenceAgent agent, Map<String, ?> properties) {
        int ranking = properties.get(RANKING) instanceof Integer number ? number : 0;
        var names = properties.get(FenceAgent.NAME) instanceof String[] several
                ? List.of(several)
                : List.of(String.valueOf(properties.get(FenceAgent.NAME)));
        agents.put(agent, new Named(names, ranking));
    }

    void remove(FenceAgent agent) {
        agents.remove(agent);
    }

    /**
     * What is to be called for a step of the file: the agent with the highest ranking of those that support its parameters.
     *
     * @param secrets parameters that are not in the file
     * @throws FenceRefusedException if there is no such agent
     */
    Call call(Step step, Map<String, String> secrets) throws FenceRefusedException, InterruptedException {
        var given = new TreeMap<>(step.parameters());
        given.putAll(secrets);
        var candidates = named(step.agent());
        if (candidates.isEmpty()) {
            throw new FenceRefusedException(
                    "device " + step.device() + ": agent " + step.agent()
                            + " is not installed on this node; install the package fence-agents, or the bundle that provides it");
        }
        boolean hasProgram = candidates.getLast().getValue().ranking() < 0; // programs rank below built-in agents
        var remedy = hasProgram
                ? ""
                : "; the program " + step.agent() + " would be used instead, but is not installed on this node"
                        + " (package fence-agents)";
        var chain = new AgentChain(candidates.stream().map(Map.Entry::getKey).toList(), given, remedy);
        try {
            var metadata = chain.metadata();
            return new Call(step.device(), chain, metadata.fabric(), chain.translate(metadata));
        } catch (FenceAgentException e) {
            throw new FenceRefusedException("device " + step.device() + ": " + e.getMessage());
        }
    }

    /** The highest ranking first. */
    private List<Map.Entry<FenceAgent, Named>> named(String name) {
        return agents.entrySet().stream()
                .filter(entry -> entry.getValue().names().contains(name))
                .sorted(Comparator.comparingInt(entry -> -entry.getValue().ranking()))
                .toList();
    }
}
