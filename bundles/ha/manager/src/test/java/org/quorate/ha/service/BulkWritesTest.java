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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.ha.MovableRuntime;
import org.quorate.spi.ha.ResourceRuntime;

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
