package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.service.TestNode.ROOT;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.access.Caller;
import org.quorate.ha.HighAvailability;

/** VM 100 runs. */
class ForcedStopTest {
    private final TestNode node;

    private interface Operation {
        void run(ReservedGuest guest) throws Exception;
    }

    ForcedStopTest(@TempDir Path root) throws Exception {
        node = new TestNode(root);
        node.vm(100, "ide0: local:100/a.raw");
        node.power(100, "start");
    }

    /** Returns once the operation has the guest. The result is whether its thread is still interrupted afterwards. */
    private FutureTask<Boolean> hold(String name, Map<String, String> changes, Operation operation) throws Exception {
        var held = new CountDownLatch(1);
        var task = new FutureTask<>(() -> {
            try (var guest = node.host.reserve(GuestId.of("qemu", 100), name, Duration.ZERO)) {
                guest.update(changes);
                held.countDown();
                operation.run(guest);
            }
            return Thread.interrupted();
        });
        Thread.startVirtualThread(task);
        held.await();
        return task;
    }

    private FutureTask<Boolean> migration(Operation cancelled) throws Exception {
        return hold("migration", Map.of("lock", "migrate"), guest -> {
            assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
            cancelled.run(guest);
            Thread.currentThread().interrupt();
        });
    }

    @Test
    void cancelsAMigrationDespiteItsLock() throws Exception {
        var migration = migration(guest -> {
            assertThatThrownBy(() -> guest.move("n1", "n2")).hasMessageContaining("cancelled by a stop request");
            guest.update(Map.of("lock", ""));
        });
        assertThat(node.power(100, "stop", "overrule-shutdown=0", "timeout=0"))
                .contains("another operation (migration)");
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        assertThat(migration.get()).isFalse();
        assertThat(node.runtime.guests).isEmpty();
        assertThat(node.volumes.active).isEmpty();
    }

    @Test
    void aCancelledTaskNamesTheCause() throws Exception {
        var activating = new CountDownLatch(1);
        node.power(100, "stop");
        node.volumes.onActivate = () -> {
            activating.countDown();
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        };
        var start = node.manager.power(ROOT, "qemu", 100, "start", Map.of());
        activating.await();
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        assertThat(node.await(start)).contains("cancelled by a stop request");
        assertThat(node.runtime.guests).isEmpty();
    }

    @Test
    void reportsAMigrationThatHasCommitted() throws Exception {
        var migration =
                migration(_ -> node.tree.move("nodes/n1/qemu-server/100.conf", "nodes/n2/qemu-server/100.conf"));
        assertThat(node.power(100, "stop")).contains("has just moved to node n2");
        migration.get();
    }

    @Test
    void cancelsTheMigrationOfAnHaGuest() throws Exception {
        node.tree.texts().put("ha/resources.cfg", "vm: 100\n");
        var requests = new CompletableFuture<String>();
        node.manager.ha = () -> Optional.of(TestNode.fake(
                HighAvailability.class, (method, _) -> method.equals("manages") || requests.complete(method)));
        var migration = migration(_ -> assertThat(requests).isCompletedWithValue("stop"));
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        migration.get();
    }

    @Test
    void doesNotWaitForAnOperationThatIgnoresTheCancellation() throws Exception {
        var stopped = new CompletableFuture<Void>();
        var operation = hold("configure", Map.of(), guest -> {
            stopped.join();
            Thread.interrupted();
            assertThatThrownBy(() -> guest.start(_ -> {})).hasMessageContaining("cancelled by a stop request");
        });
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        stopped.complete(null);
        operation.get();
        assertThat(node.runtime.guests).isEmpty();
    }

    @Test
    void aLockWithoutAnOperationStillNeedsSkiplock() throws Exception {
        node.set(ROOT, 100, "lock=migrate");
        assertThat(node.power(100, "stop")).contains("locked (migrate)");
        assertThat(node.power(100, "stop", "skiplock=1")).isEqualTo("OK");
    }

    @Test
    void theWorkOfARequestIsBounded() throws Exception {
        var checks = new AtomicInteger();
        var tenant = TestNode.fake(Caller.class, (method, _) -> switch (method) {
            case "getName" -> "joe@pve";
            case "isRoot" -> false;
            default -> checks.incrementAndGet() > 0;
        });
        node.tree.texts().put("datacenter.cfg", "user-tag-access: user-allow=none\n");
        var tags = IntStream.range(0, 9000).mapToObj(number -> "t" + number).collect(Collectors.joining(";"));
        node.set(tenant, 100, "tags=" + tags, "net0=virtio,bridge=vmbr0,trunks=" + "1-4094;".repeat(9000));
        assertThat(checks).hasValueLessThan(4200);
        assertThatThrownBy(() -> node.set(tenant, 100, "tags=" + tags + tags))
                .hasMessageContaining("tags must have at most 65536");
        assertThatThrownBy(() -> node.set(tenant, 100, "net1=virtio,bridge=a,bridge=b"))
                .hasMessageContaining("given twice");
    }
}
