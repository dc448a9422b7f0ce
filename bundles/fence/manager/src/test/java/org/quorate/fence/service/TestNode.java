package org.quorate.fence.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;

/** Node n1 of three, with its files in memory and scripted agents. */
final class TestNode implements KnownNodes {
    /** Each call to an agent, as {@code AGENT ACTION PLUG}. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    /** The nodes in the current membership. */
    final Set<String> members = ConcurrentHashMap.newKeySet();

    /** The HA services by node. */
    final Map<String, List<String>> services = new TreeMap<>();

    /** Runs while a caller waits for the other members. */
    Runnable onSync = () -> {};

    final Agents agents = new Agents();
    final MemoryTree tree = new MemoryTree() {
        @Override
        public CompletableFuture<Long> sync() {
            onSync.run();
            return super.sync();
        }
    };
    final Devices devices = new Devices(new FenceFile(tree), agents, Duration.ofSeconds(60), members::contains);
    final KnownNames names = new KnownNames(this);

    /** A switch whose plugs are on at first. It refuses the password {@code wrong}. */
    final class Agent implements FenceAgent {
        final Map<String, Boolean> power = new ConcurrentHashMap<>();
        Set<AgentAction> actions = Set.of(AgentAction.values());
        boolean proof;
        boolean fabric;
        boolean down;
        boolean login = true;
        Duration wait = Duration.ZERO;
        Duration lastTimeout = Duration.ZERO;
        Runnable onCall = () -> {};
        private final String name;

        Agent(String name) {
            this.name = name;
        }

        @Override
        public AgentMetadata metadata() {
            return new AgentMetadata(
                    "",
                    fabric,
                    List.of(new Parameter("plug", List.of(), ""), new Parameter("password", List.of("p"), ""))
                            .subList(0, login ? 2 : 1));
        }

        @Override
        public Set<AgentAction> actions() {
            return actions;
        }

        @Override
        public boolean offIsProof() {
            return proof;
        }

        @Override
        public boolean unfencesAtStart() {
            return fabric;
        }

        @Override
        public Duration waitTime(AgentAction action, Map<String, String> parameters) {
            return action == AgentAction.OFF ? wait : Duration.ZERO;
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            var plug = parameters.getOrDefault("plug", "");
            calls.add((name + " " + action + " " + plug).strip());
            lastTimeout = timeout;
            onCall.run();
            if (down || "wrong".equals(parameters.get("password"))) {
                return new AgentAnswer.Failed(down ? "unreachable" : "login refused");
            }
            if (action == AgentAction.STATUS) {
                return new AgentAnswer.Power(power.getOrDefault(plug, true));
            }
            power.put(plug, action == AgentAction.ON);
            return new AgentAnswer.Done();
        }
    }

    List<String> services(String node) {
        return services.getOrDefault(node, List.of());
    }

    Agent agent(String name) {
        var agent = new Agent(name);
        agents.add(agent, Map.of(FenceAgent.NAME, name));
        return agent;
    }

    /** Adds an agent that behaves like {@code fence_kdump}. */
    Agent kdump() {
        var agent = agent("kdump");
        agent.actions = Set.of(AgentAction.OFF);
        agent.proof = true;
        agent.wait = Duration.ofSeconds(90);
        return agent;
    }

    void write(String path, String text) {
        tree.texts().put(path, text);
    }

    Optional<String> read(String path) {
        return Optional.ofNullable(tree.texts().get(path));
    }

    long version() {
        return tree.status().version();
    }

    @Override
    public Optional<String> clusterName() {
        return Optional.of("test");
    }

    @Override
    public ClusterMembers members() {
        return new ClusterMembers(
                1,
                List.of(1, 2, 3).stream()
                        .map(id -> new ResolvedNode(id, "n" + id, 1, new TreeMap<>()))
                        .toList());
    }
}
