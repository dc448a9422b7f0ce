package org.quorate.plugins.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs agents and coordinators with delayed reports, lagging replicas and slow actions, all chosen by a seed. */
final class SimulatedCluster {
    static final String PLUGIN = "com.example.plugin";
    private static final long TICK_MILLIS = 100;

    final List<Node> nodes = new ArrayList<>();
    final List<String> progress = new ArrayList<>();
    final List<String> outcomes = new ArrayList<>();

    /** Each activation and removal, as {@code NODE VERSION}. */
    final List<String> changes = new ArrayList<>();

    final Random random;
    Map<String, Entry> committed = Map.of();

    /** The probability that an action or a commit fails. */
    double failureRate;

    boolean dryRun;
    boolean hasSingleton;
    int leader;
    String failsAsLeader = "";

    private long now = -100_000;
    private int rollouts;

    final class Node {
        final int id;
        final Set<String> jars = new HashSet<>();
        final Set<String> unconfirmed = new HashSet<>();
        final Map<Integer, Report> reports = new HashMap<>();
        Optional<Artifact> installed = Optional.empty();
        Map<String, Entry> replica = Map.of();
        boolean up = true;
        boolean connected = true;
        boolean safeMode;
        boolean hasManager = true;
        boolean supportsProducts = true;

        /** Versions that this node refuses in the check, cannot start, runs with a fault, or that block its ring. */
        String refuses = "", cannotStart = "", faultyWith = "", stallsWith = "";

        private Agent agent = new Agent();
        List<?> lastInputs = List.of();
        private Agent.@Nullable Action pending;
        private @Nullable Coordinator coordinator;
        private @Nullable Change change;

        Node(int id) {
            this.id = id;
        }

        String version() {
            return installed.map(Artifact::version).orElse("none");
        }

        void crash() {
            up = false;
            agent = new Agent();
            pending = null;
            coordinator = null;
            reports.clear();
            nodes.forEach(other -> other.reports.remove(id));
        }

        private boolean sees(Node other) {
            return other.id == id || (connected && other.connected && other.up);
        }

        private Report report() {
            var plugins = installed
                    .map(jar -> new PluginState(
                            PLUGIN,
                            jar.version(),
                            jar.sha256(),
                            jar.version().equals(faultyWith)
                                            || (id == leader && jar.version().equals(failsAsLeader))
                                    ? "faulty"
                                    : "active",
                            "cluster",
                            "",
                            !hasSingleton ? "" : id == leader ? "leading" : "standby"))
                    .stream()
                    .toList();
            return new Report(
                    safeMode,
                    plugins,
                    jars,
                    agent.failures(),
                    Optional.ofNullable(coordinator).flatMap(Coordinator::trial),
                    agent.answer(),
                    0,
                    supportsProducts);
        }

        private ClusterView view() {
            var ring = nodes.stream().filter(this::sees).map(node -> node.id).collect(Collectors.toSet());
            reports.keySet().retainAll(ring);
            reports.put(id, report());
            return new ClusterView(
                    id,
                    ring.size() * 2 > nodes.size(),
                    ring,
                    nodes.stream().collect(Collectors.toMap(node -> node.id, node -> "n" + node.id)),
                    Map.copyOf(reports));
        }

        private void tick() {
            if (!version().equals(stallsWith)) {
                nodes.stream()
                        .filter(other -> sees(other) && other.hasManager && random.nextInt(3) == 0)
                        .forEach(other -> reports.put(other.id, other.report()));
            }
            var view = view();
            if (view.quorate() && random.nextInt(20) == 0) {
                replica = committed;
            }
            view.needed(replica).stream()
                    .map(Artifact::sha256)
                    .sorted()
                    .filter(digest -> !view.holders(digest).isEmpty() && random.nextInt(5) == 0)
                    .forEach(jars::add);
            if (pending == null) {
                var current = view();
                var inputs = List.of(Map.copyOf(current.reports()), Map.copyOf(replica));
                if (!agent.isIdle() || !inputs.equals(lastInputs)) { // a node does not poll an idle agent
                    pending = agent.next(now, current, replica, Set.copyOf(unconfirmed))
                            .orElse(null);
                }
                lastInputs = inputs;
                if (pending instanceof Agent.Prune) {
                    finish(pending);
                }
            } else if (random.nextBoolean()) {
                finish(pending);
            }
            if (coordinator != null && change != null) {
                lead(coordinator, change);
            }
        }

        private void finish(Agent.Action action) {
            pending = null;
            agent.finished(now, action, perform(action) ? Optional.empty() : Optional.of("injected failure"));
        }

        private boolean perform(Agent.Action action) {
            if (action instanceof Agent.Try) {
                unconfirmed.add(PLUGIN);
            }
            if (random.nextDouble() < failureRate) {
                return false;
            }
            return switch (action) {
                case Agent.Sync _ -> {
                    boolean works = view().quorate() && !version().equals(stallsWith);
                    replica = works ? committed : replica;
                    yield works;
                }
                case Agent.Check check ->
                    !check.target().map(Artifact::version).orElse("none").equals(refuses);
                case Agent.Try(var trial) -> activate(trial.target());
                case Agent.Converge converge -> {
                    boolean done = activate(converge.target());
                    unconfirmed.removeIf(_ -> done);
                    yield done;
                }
                case Agent.Prune(var digest) -> jars.remove(digest);
            };
        }

        private boolean activate(Optional<Artifact> target) {
            if (target.filter(jar -> jar.version().equals(cannotStart) || !jars.contains(jar.sha256()))
                    .isPresent()) {
                return false;
            }
            if (!installed.equals(target)) {
                installed = target;
                changes.add("n" + id + " " + version());
            }
            return true;
        }

        private void lead(Coordinator leader, Change wanted) {
            leader.step(now, view());
            if (leader.phase() == Coordinator.Phase.COMMIT && random.nextBoolean()) {
                if (!view().quorate() || !entry().equals(wanted.before()) || random.nextDouble() < failureRate) {
                    leader.commitRefused(now, view(), "refused");
                } else if (random.nextDouble() < failureRate) {
                    committed = random.nextBoolean() ? after(wanted) : committed;
                    leader.commitUnknown("timeout");
                } else {
                    committed = after(wanted);
                    replica = committed;
                    leader.committed();
                }
            }
            if (leader.phase() == Coordinator.Phase.DONE) {
                outcomes.add(leader.failure().orElse("done"));
                coordinator = null;
            }
        }

        /** Starts a rollout, unless this node leads one already. */
        void begin(Change wanted) {
            if (up && coordinator == null) {
                change = wanted;
                coordinator = new Coordinator(
                        "r" + ++rollouts,
                        new Coordinator.Request("root@pam", wanted, false, dryRun),
                        now,
                        progress::add);
            }
        }

        void install(int version, Integer... canaries) {
            var jar = new Artifact("v" + version, "%064x".formatted(version), 1);
            jars.add(jar.sha256());
            begin(Change.install(PLUGIN, entry(), jar, Set.of(canaries)));
            if (coordinator != null) {
                pinned.put(id, jar.sha256());
            }
        }
    }

    /** The upload of each coordinator, which the service protects from pruning. */
    private final Map<Integer, String> pinned = new HashMap<>();

    SimulatedCluster(long seed, int size) {
        random = new Random(seed);
        IntStream.rangeClosed(1, size).forEach(id -> nodes.add(new Node(id)));
        run(20);
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    Optional<Entry> entry() {
        return Optional.ofNullable(committed.get(PLUGIN));
    }

    List<String> versions() {
        return nodes.stream().map(Node::version).toList();
    }

    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now += TICK_MILLIS;
            for (var node : nodes) {
                if (node.up && node.hasManager) {
                    node.tick();
                }
                var upload = node.coordinator == null ? pinned.remove(node.id) : pinned.get(node.id);
                if (upload != null && node.coordinator != null) {
                    node.jars.add(upload);
                }
            }
        }
    }

    void runUntil(BooleanSupplier condition) {
        for (int i = 0; i < 100_000 && !condition.getAsBoolean(); i++) {
            run(1);
        }
        assertThat(condition.getAsBoolean())
                .as("the condition holds; progress: %s", progress)
                .isTrue();
    }

    /** Runs until no rollout is in progress and all nodes know it, and returns the last outcome. */
    String finish() {
        runUntil(() -> nodes.stream().allMatch(node -> node.coordinator == null));
        run(100);
        return outcomes.isEmpty() ? "" : outcomes.getLast();
    }

    private static Map<String, Entry> after(Change change) {
        return change.after().map(entry -> Map.of(PLUGIN, entry)).orElse(Map.of());
    }
}
