package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.spi.watchdog.Watchdog;
import org.quorate.spi.watchdog.WatchdogProvider;

@SuppressWarnings("NullAway") // the plugins violate their contract
@Tag("slow")
class SelectedWatchdogTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Providers<WatchdogProvider> providers = SelectedWatchdog.providers();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
    private final SelectedWatchdog selected = select("bmc:0");

    private final class Vendor implements WatchdogProvider, Watchdog {
        private final String name;
        private final Duration timeout;
        private final String method;
        private final String fault;

        Vendor(String name, Duration timeout, String method, String fault) {
            this.name = name;
            this.timeout = timeout;
            this.method = method;
            this.fault = fault;
        }

        private <T> T result(String called, T normal) {
            calls.add(name + " " + called);
            if (!called.equals(method)) {
                return normal;
            }
            if (fault.equals("error")) {
                throw new NoClassDefFoundError("Missing");
            }
            if (fault.equals("block")) {
                unblocked.join(); // ignores interrupts
            }
            return null;
        }

        @Override
        public Watchdog watchdog(String device, Duration defaultTimeout) {
            return result("watchdog", this);
        }

        @Override
        public Duration timeout() {
            return result("timeout", timeout);
        }

        @Override
        public void start() {
            result("start", true);
        }

        @Override
        public void feed() {
            result("feed", true);
        }

        @Override
        public void stop() {
            result("stop", true);
        }
    }

    @AfterEach
    void releaseBlockedCalls() {
        unblocked.complete(true);
    }

    private SelectedWatchdog select(String setting) {
        return new SelectedWatchdog(
                setting,
                TIMEOUT,
                providers,
                new ProcessMemory(NodeLifecycle.current(), UUID.randomUUID().toString()));
    }

    private Vendor add(Vendor vendor) {
        providers.add(vendor, vendor, Map.of(WatchdogProvider.TYPE, "bmc"));
        return vendor;
    }

    private static void use(SelectedWatchdog watchdog) throws IOException {
        watchdog.timeout();
        watchdog.start();
        watchdog.feed();
        watchdog.stop();
    }

    @Test
    void onlyASuccessfulFeedOfAnArmedDeviceCounts() throws IOException {
        add(new Vendor("broken", TIMEOUT, "feed", "error"));
        long later = System.nanoTime() + Duration.ofHours(1).toNanos();
        assertThat(selected.unfedFor(later)).isZero();
        selected.start();
        var unfed = selected.unfedFor(later);
        assertThatThrownBy(selected::feed).isInstanceOf(IOException.class);
        assertThat(selected.unfedFor(later)).isPositive().isEqualTo(unfed);

        selected.stop();
        assertThat(selected.unfedFor(later)).isZero();
    }

    @Test
    void aPathSelectsTheBuiltInProvider(@TempDir Path directory) throws IOException {
        var file = Files.createFile(directory.resolve("device"));
        use(select(file.toString()));
        use(select("kernel:" + file));
        assertThat(file).hasBinaryContent(new byte[] {0, 'V', 0, 'V'});
    }

    @ParameterizedTest
    @CsvSource({
        "watchdog, error",
        "watchdog, null",
        "timeout, error",
        "timeout, null",
        "start, error",
        "start, block",
        "feed, error",
        "feed, block",
        "stop, error"
    })
    void aFaultIsADeviceFailure(String method, String fault) {
        add(new Vendor("v1", TIMEOUT, method, fault));
        assertThatIOException().isThrownBy(() -> use(selected)).withMessageContainingAll("plugin ", "." + method + " ");
    }

    @Test
    void aMissingProviderAndAnImpossibleTimeoutAreRefused() {
        assertThat(selected.isAwaited()).isTrue();
        assertThatIOException()
                .isThrownBy(selected::timeout)
                .withMessageContaining("no plugin for watchdogs of type 'bmc'");
        add(new Vendor("v1", Duration.ZERO, "", ""));
        assertThatIOException().isThrownBy(selected::timeout).withMessageContaining("between one second and one day");
    }

    @Test
    void theDeviceIsNotStartedWhileAnAbandonedStopCanDisarmIt() {
        add(new Vendor("v1", TIMEOUT, "stop", "block"));
        assertThatIOException().isThrownBy(() -> use(selected)).withMessageContaining("did not return");
        assertThatIOException().isThrownBy(selected::start).withMessageContaining("an earlier call");
        assertThat(calls).containsOnlyOnce("v1 start");
    }

    @ParameterizedTest
    @CsvSource({"watchdog, error", "watchdog, block", "timeout, null", "timeout, block", "start, error"})
    void aFaultyUpdateDoesNotStarveTheDevice(String method, String fault) throws IOException {
        var first = add(new Vendor("v1", TIMEOUT, "", ""));
        selected.timeout();
        selected.start();
        providers.remove(first);
        add(new Vendor("v2", TIMEOUT, method, fault));
        assertThatIOException().isThrownBy(selected::feed).withMessageContaining("." + method + " ");
        assertThat(calls).endsWith("v1 feed");
        selected.stop();
        assertThat(calls.getLast()).endsWith(" stop");
    }

    @Test
    void aFailedStopIsRepeatedUntilItSucceeds() throws IOException {
        add(new Vendor("v1", TIMEOUT, "stop", "error"));
        assertThatIOException().isThrownBy(() -> use(selected));
        selected.retryStop();
        add(new Vendor("v2", TIMEOUT, "", ""));
        selected.retryStop();
        selected.retryStop();
        assertThat(calls).endsWith("v1 stop", "v1 stop", "v2 watchdog", "v2 stop");
    }

    @Test
    void aFailedStopIsNotRepeatedAfterTheNextStart() throws IOException {
        add(new Vendor("v1", TIMEOUT, "stop", "error"));
        assertThatIOException().isThrownBy(() -> use(selected));
        selected.start();
        selected.retryStop();
        assertThat(calls).endsWith("v1 stop", "v1 start");
    }

    @Test
    void aNewProviderTakesOverUnlessItsTimeoutIsLonger() throws IOException {
        var first = add(new Vendor("v1", TIMEOUT, "", ""));
        selected.timeout();
        selected.start();
        providers.remove(first);
        selected.feed();
        add(new Vendor("v2", TIMEOUT, "", ""));
        selected.feed();
        selected.feed();
        assertThat(calls).endsWith("v1 feed", "v2 watchdog", "v2 timeout", "v2 start", "v2 feed");

        add(new Vendor("v3", TIMEOUT.plusSeconds(1), "", ""));
        assertThatIOException().isThrownBy(selected::feed).withMessageContaining("longer timeout");
        assertThat(calls).doesNotContain("v3 start");
    }
}
