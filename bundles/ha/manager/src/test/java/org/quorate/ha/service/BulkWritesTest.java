package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.containment.PluginFaults;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.ha.MovableRuntime;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;

/** The work of a poll must not grow with the writes that happen meanwhile, or HA misses its heartbeats. */
class BulkWritesTest {
    private static final String BOOT = "00000000-0000-0000-0000-000000000000";

    private final MemoryTree tree = new MemoryTree();
    private final HaFiles files = new HaFiles(tree);

    @Test
    void theLocationsOfAllGuestsTakeOneCallWhileTheFilesKeepChanging() {
        var calls = new AtomicInteger();
        var version = new AtomicLong();
        var runtimes = new Runtimes(
                new GuardedRuntime.Timing(Duration.ofMinutes(1), Duration.ofSeconds(10)),
                new ProcessMemory(NodeLifecycle.current(), UUID.randomUUID().toString()),
                version::incrementAndGet);
        runtimes.add(
                (MovableRuntime) Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {MovableRuntime.class},
                        (_, method, _) -> switch (method.getName()) {
                            case "locations" -> Map.of("100", "n" + calls.incrementAndGet());
                            case "mayRun" -> Optional.of(Set.of("101"));
                            case "recoveryObstacle" -> Optional.empty();
                            default -> throw new AssertionError(method);
                        }),
                Map.of(ResourceRuntime.TYPE, "vm"));
        var services = IntStream.range(100, 1100).mapToObj(id -> "vm:" + id).collect(Collectors.toSet());
        services.add("ocf:web");
        try {
            assertThat(runtimes.guests().locations(services))
                    .hasSize(1000)
                    .containsEntry("vm:100", "n1")
                    .containsEntry("vm:101", "");
            assertThat(runtimes.guests().recoveryObstacle("vm:100", "n2")).isEmpty();
            assertThat(calls).hasValue(1);

            var stopped = new CompletableFuture<Set<String>>();
            runtimes.guests().findStopped(services, stopped::complete);
            assertThat(stopped.join()).hasSize(999).doesNotContain("vm:101", "ocf:web");
        } finally {
            runtimes.close();
        }
    }

    /** Outside a node, a class of this package counts as built in. */
    private static final class BuiltIn implements MovableRuntime {
        final List<String> validated = new CopyOnWriteArrayList<>();
        final List<Thread> callers = new CopyOnWriteArrayList<>();

        @Override
        public RuntimeMetadata metadata() {
            return new RuntimeMetadata("Guests", List.of());
        }

        @Override
        public List<String> validate(Resource resource) {
            validated.add(resource.name());
            return resource.name().equals("13") ? List.of("it is unlucky") : List.of();
        }

        @Override
        public Optional<String> recoveryObstacle(String name, String node) {
            callers.add(Thread.currentThread());
            return Optional.empty();
        }

        @Override
        public List<String> recoveryOrder(String name) {
            callers.add(Thread.currentThread());
            return List.of();
        }

        @Override
        public Map<String, String> locations() {
            throw new IllegalStateException("it is broken");
        }

        @Override
        public ResourceAnswer monitor(Resource resource, Duration timeout) {
            throw new AssertionError();
        }

        @Override
        public ResourceAnswer start(Resource resource, Duration timeout) {
            throw new AssertionError();
        }

        @Override
        public ResourceAnswer stop(Resource resource, Duration timeout) {
            throw new AssertionError();
        }

        @Override
        public Optional<String> move(String name, String target, boolean live, Duration timeout) {
            throw new AssertionError();
        }

        @Override
        public Optional<String> recover(String name, String source, Duration timeout) {
            throw new AssertionError();
        }

        @Override
        public ResourceAnswer shutdown(String name, Duration grace, Duration timeout) {
            throw new AssertionError();
        }
    }

    @Test
    void queriesOfTheGuestsTakeNoThreadAndAreNotRepeated() {
        var runtime = new BuiltIn();
        var runtimes = new Runtimes(
                new GuardedRuntime.Timing(Duration.ofMinutes(1), Duration.ofSeconds(10)),
                new ProcessMemory(NodeLifecycle.current(), UUID.randomUUID().toString()),
                () -> 1);
        runtimes.add(runtime, Map.of(ResourceRuntime.TYPE, "vm"));
        try {
            var options = new OptionCheck(runtimes, _ -> {});
            for (var text : List.of("vm: 12\n\nvm: 13\n", "vm: 12\n\nvm: 13\n\nvm: 14\n")) {
                options.poll(text);
                options.poll(text);
                runtimes.guests().recoveryOrder("vm:12");
                runtimes.guests().recoveryObstacle("vm:12", "n2");
            }
            assertThat(runtime.validated).containsExactly("12", "13", "13", "14");
            assertThat(runtime.callers).containsExactly(Thread.currentThread(), Thread.currentThread());
            assertThat(runtimes.guests().location("vm:12")).isEmpty();
        } finally {
            runtimes.close();
            PluginFaults.clear(BuiltIn.class.getName());
        }
    }

    @Test
    void unrelatedWritesParseNoFileAgain() throws Exception {
        files.write(Plan.NONE, "n1");
        tree.texts().put("nodes/n1/lrm_status", "{}");
        tree.texts().put("ha/resources.cfg", "vm: 100\n");
        files.claim("vm:100", new Place("n1", BOOT), Map.of());
        var before = parsed();

        tree.texts().put("nodes/n1/qemu-server/100.conf", "cores: 2\n");

        assertThat(parsed())
                .zipSatisfy(before, (now, earlier) -> assertThat(now).isSameAs(earlier));
    }

    private List<Object> parsed() {
        return List.of(files.plan(), files.node("n1").orElseThrow(), files.resourceSections(), files.claims());
    }

    @Test
    void claimsAreInTheOrderOfTheirCreation() throws Exception {
        files.claim("vm:100", new Place("n2", BOOT), Map.of("a", "b"));
        assertThat(files.claims().get("vm:100")).extracting(Claim::options).containsExactly(Map.of("a", "b"));
        files.claim("vm:100", new Place("n1", BOOT), Map.of());
        tree.texts().put("ha/claims/vm:100/n3." + BOOT + ".tmp.7", "{}");
        tree.texts().put("ha/claims/other/n3." + BOOT, "{}");
        assertThat(files.claims()).containsOnlyKeys("vm:100");
        assertThat(files.claims().get("vm:100")).extracting(Claim::node).containsExactly("n2", "n1");

        files.release("vm:100", new Place("n2", BOOT));
        files.claim("vm:100", new Place("n2", BOOT), Map.of());
        assertThat(files.claims().get("vm:100")).extracting(Claim::node).containsExactly("n1", "n2");

        files.release("vm:100", new Place("n1", BOOT));
        files.release("vm:100", new Place("n2", BOOT));
        assertThat(files.claims()).isEmpty();
    }
}
