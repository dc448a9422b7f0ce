package org.quorate.health.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.health.CheckResult;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;

class RegisteredCheckTest {
    private static final Finding FULL = Finding.ofNode(Severity.WARNING, "the disk is full", "free some space");
    private static final PluginOrigin BUILT_IN = new PluginOrigin("org.quorate.test", "1", true);

    private final AtomicLong nanos = new AtomicLong();

    private RegisteredCheck register(PluginOrigin origin, HealthCheck check) {
        return new RegisteredCheck(
                check,
                origin,
                Map.of(HealthCheck.NAME, "disk", HealthCheck.TAGS, new String[] {"live", "ready"}),
                nanos::get);
    }

    private static PluginOrigin plugin(String name) {
        return new PluginOrigin("com.example." + name, "1", false);
    }

    private CheckResult run(RegisteredCheck check) {
        nanos.addAndGet(Duration.ofSeconds(6).toNanos());
        check.startIfDue(Runnable::run);
        return check.result();
    }

    @Test
    void aCheckPassesOnlyAfterItHasRunAndUntilItIsOverdue() {
        var check = register(BUILT_IN, () -> List.of(FULL));
        assertThat(check.result().passed()).isFalse();
        assertThat(run(check)).isEqualTo(new CheckResult("disk", Set.of("live", "ready"), List.of(FULL), false));
        assertThat(check.result().passed()).isTrue();

        var blocked = new ArrayList<Runnable>();
        check.startIfDue(blocked::add);
        nanos.addAndGet(RegisteredCheck.MAX_AGE.toNanos() + 1);
        check.startIfDue(blocked::add);
        assertThat(blocked).hasSize(1);
        assertThat(check.result().stale()).isTrue();
        assertThat(check.result().findings())
                .extracting(Finding::message)
                .containsExactly(FULL.message(), "the check has not returned for more than 20 s");

        blocked.getFirst().run();
        assertThat(check.result().stale()).isFalse();
    }

    @Test
    void anErrorKeepsTheEarlierFindingsAsStale() {
        for (var origin : List.of(BUILT_IN, plugin("error"))) {
            var calls = new AtomicInteger();
            var check = register(origin, () -> {
                if (calls.incrementAndGet() == 2) {
                    throw new NoClassDefFoundError("Missing");
                }
                return List.of(FULL);
            });
            run(check);
            var failed = run(check);
            assertThat(failed.stale()).isTrue();
            assertThat(failed.findings()).hasSize(2).startsWith(FULL);
            assertThat(failed.findings().getLast().message()).contains("NoClassDefFoundError: Missing");
            assertThat(run(check).findings()).containsExactly(FULL);
        }
    }

    @Test
    void aCheckWhoseBundleStopsDuringARunHasNotFailed() {
        for (var origin : List.of(BUILT_IN, plugin("stopping"))) {
            var check = new CompletableFuture<RegisteredCheck>();
            check.complete(register(origin, () -> {
                check.join().unregister();
                throw new IllegalStateException("Invalid BundleContext.");
            }));
            assertThat(run(check.join()).findings()).isEmpty();
        }
        assertThat(PluginFaults.last("com.example.stopping")).isEmpty();
    }

    @Test
    void aQueuedRunDoesNotCallAnUnregisteredCheck() {
        var check = register(BUILT_IN, () -> List.of(FULL));
        var queued = new ArrayList<Runnable>();
        check.startIfDue(queued::add);
        check.unregister();
        queued.getFirst().run();
        assertThat(check.result().findings()).isEmpty();
    }

    @Test
    @SuppressWarnings("NullAway")
    void nullIsAFaultOfThePlugin() {
        assertThat(run(register(plugin("null"), () -> null))
                        .findings()
                        .getFirst()
                        .message())
                .contains("com.example.null", "returned null");
        assertThat(run(register(plugin("element"), () -> Arrays.asList(FULL, null)))
                        .stale())
                .isTrue();
        assertThat(PluginFaults.last("com.example.element")).isPresent();
    }

    @Test
    void aBlockedPluginIsNotCalledAgain() {
        var release = new CompletableFuture<List<Finding>>();
        var calls = new AtomicInteger();
        var check = register(plugin("blocked"), () -> {
            calls.incrementAndGet();
            return release.join();
        });
        try {
            assertThat(run(check).findings().getFirst().message()).contains("did not return within 2 s");
            assertThat(run(check).stale()).isTrue();
            assertThat(calls).hasValue(1);
        } finally {
            release.complete(List.of());
        }
    }

    @Test
    void aMissingNameIsAFaultButTheCheckRuns() {
        var check = new RegisteredCheck(
                () -> List.of(FULL), plugin("nameless"), Map.of(HealthCheck.TAGS, "ready, live"), nanos::get);
        assertThat(run(check))
                .isEqualTo(new CheckResult("com.example.nameless", Set.of("live", "ready"), List.of(FULL), false));
        assertThat(PluginFaults.last("com.example.nameless").orElseThrow().description())
                .contains(HealthCheck.NAME);
    }

    @Test
    void theWorstFindingsSurviveTheLimit() {
        var many = new ArrayList<>(java.util.Collections.nCopies(100, FULL));
        many.add(Finding.ofNode(Severity.CRITICAL, "x".repeat(100_000), "y"));
        var findings = run(register(BUILT_IN, () -> many)).findings();
        assertThat(findings).hasSize(RegisteredCheck.MAX_FINDINGS + 1);
        assertThat(findings.getFirst().message()).startsWith("xxx").hasSizeLessThan(600);
        assertThat(findings.getLast().message()).isEqualTo("81 more findings are not shown");
    }
}
