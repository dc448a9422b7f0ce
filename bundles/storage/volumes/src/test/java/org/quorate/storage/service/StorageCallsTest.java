package org.quorate.storage.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.service.StorageCalls.Limits;

class StorageCallsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final StorageCalls calls = new StorageCalls();
    private final Semaphore mount = new Semaphore(0);
    private final Semaphore entered = new Semaphore(0);

    private boolean hang() {
        entered.release();
        mount.acquireUninterruptibly();
        return true;
    }

    @Test
    void aHungStorageGetsNoMoreCallsAndDoesNotAffectOthers() throws Exception {
        try {
            for (long millis = 50;
                    entered.availablePermits() == 0;
                    millis *= 2) { // on a slow machine the call may not start
                var limits = new Limits("nas", false, Duration.ofMillis(millis));
                assertThatThrownBy(() -> calls.builtIn(limits, this::hang)).hasMessage(StorageCalls.NO_RESPONSE);
            }
            for (int i = 0; i < 20; i++) {
                assertThatThrownBy(() -> calls.builtIn(new Limits("nas", true, LONG), this::hang))
                        .hasMessage(StorageCalls.NO_RESPONSE);
            }
            assertThat(entered.availablePermits()).isOne();
            assertThat(calls.builtIn(new Limits("other", false, LONG), () -> "ok"))
                    .isEqualTo("ok");
        } finally {
            mount.release(100);
        }
    }

    @Test
    void slowChangesAreLimitedAndLeaveRoomForQueries() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < StorageCalls.MAX_RUNNING; i++) {
                    var _ = threads.submit(() -> calls.builtIn(new Limits("san", true, LONG), this::hang));
                }
                entered.acquire(StorageCalls.MAX_RUNNING);
                assertThatThrownBy(() -> calls.builtIn(new Limits("san", true, Duration.ofMillis(50)), () -> "ran"))
                        .isInstanceOf(StorageException.class);
                assertThat(calls.builtIn(new Limits("san", false, LONG), () -> "ok"))
                        .isEqualTo("ok");
            } finally {
                mount.release(100);
            }
        }
    }

    @Test
    void aPluginAddsATypeAndItsFaultsBecomeErrors(@TempDir Path directory) throws Exception {
        var node = new Site(directory, "tape: far\n\tslot 3\n").node("n1");
        var usage = new StorageUsage(3, 1, 2);
        var driver = Site.fake(StorageDriver.class, (method, _) -> switch (method) {
            case "connect" -> null;
            case "usage" -> Optional.of(usage);
            default -> throw new IllegalStateException("broken");
        });
        node.addDriver(driver, Map.of(StorageDriver.TYPE, "tape"));
        assertThat(Site.status(node, "far").usage()).contains(usage);
        assertThatThrownBy(() -> node.list("far"))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("StorageDriver.list");
        node.removeDriver(driver);
        assertThat(Site.status(node, "far").problem()).isEmpty();
        assertThatThrownBy(() -> node.list("far")).hasMessageContaining("install a plugin");
    }
}
