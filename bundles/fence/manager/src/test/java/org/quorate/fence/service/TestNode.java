package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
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
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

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
    final ClusterTree tree = (ClusterTree) Proxy.newProxyInstance(
            ClusterTree.class.getClassLoader(),
            new Class<?>[] {ClusterTree.class},
            (self, method, arguments) -> method.getName().equals("has")
                    ? InvocationHandler.invokeDefault(self, method, arguments)
                    : answer(method.getName(), arguments == null ? new Object[] {""} : arguments));
    final Devices devices = new Devices(new FenceFile(tree), agents, Duration.ofSeconds(60), members::contains);
    final KnownNames names = new KnownNames(this);

    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, Long> versions = new TreeMap<>();
    private final List<String> inodes = new ArrayList<>();
    private long version;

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

    synchronized void write(String path, String text) {
        files.put(path, text);
        versions.put(path, ++version);
    }

    synchronized Optional<String> read(String path) {
        return Optional.ofNullable(files.get(path));
    }

    synchronized long version() {
        return version;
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

    private synchronized Object answer(String method, Object[] arguments) throws TreeException {
        var path = arguments[0] instanceof Long inode ? inodes.get(inode.intValue()) : (String) arguments[0];
        switch (method) {
            case "entry" -> {
                return entry(path);
            }
            case "content" -> {
                entry(path);
                return read(path).orElseThrow().getBytes(UTF_8);
            }
            case "list" -> {
                var children = new ArrayList<TreeEntry>();
                for (var file : files.keySet()) {
                    if (file.startsWith(path + "/")) {
                        children.add(entry(file));
                    }
                }
                return children;
            }
            case "lock" -> {
                return new ClusterLock() {
                    @Override
                    public void refresh() {}

                    @Override
                    public void close() {}
                };
            }
            case "makeFolders" -> write(path, "");
            case "put" -> write(path, new String((byte[]) arguments[1], UTF_8));
            case "delete" -> files.remove(path);
            case "sync" -> onSync.run();
            default -> throw new UnsupportedOperationException(method);
        }
        return CompletableFuture.completedFuture(version);
    }

    private TreeEntry entry(String path) throws TreeException {
        if (!files.containsKey(path)) {
            throw new TreeException(TreeError.ENOENT, path);
        }
        inodes.add(path);
        var name = path.substring(path.lastIndexOf('/') + 1);
        return new TreeEntry(inodes.size() - 1, 0, name, TreeEntry.Kind.FILE, 0, versions.getOrDefault(path, 0L), 0, 0);
    }
}
