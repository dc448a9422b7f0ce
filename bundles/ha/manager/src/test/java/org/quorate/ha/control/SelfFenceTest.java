package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Place;

/** Other nodes must not rely on a faulty watchdog. */
class SelfFenceTest {
    private static final Duration TEN = Duration.ofSeconds(10);

    private String failing = "";
    private Optional<Duration> running = Optional.empty();

    private final Ports.WatchdogDevice device = fake(Ports.WatchdogDevice.class);
    private final Ports ports = new Ports(
            fake(Ports.Host.class),
            fake(HaStore.class),
            fake(Ports.Agents.class),
            fake(Ports.Devices.class),
            Optional.of(device));
    private final SelfFence fence = new SelfFence(
            device, new Lease(TEN, TEN, TEN), ports, new LocalServices(new Place("n1", "boot"), ports, TEN, () -> {}));

    private <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> {
            if (method.getName().equals(failing)) {
                throw new IOException("faulty");
            }
            return Map.of("nanos", 0L, "timeout", TEN, "claims", Map.of(), "runningTimeout", running)
                    .get(method.getName());
        }));
    }

    @Test
    void theTimeoutOfTheRunningDeviceReplacesTheAssumedOne() {
        assertThat(fence.lease()).isEqualTo(10 + 10 + 2 * 10 + 5);
        running = Optional.of(Duration.ofSeconds(90));
        fence.start();
        assertThat(fence.end()).isEqualTo(10 + 10 + 2 * 90 + 5).isEqualTo(fence.lease());
    }

    @Test
    void aDeviceWhoseTimeoutCannotBeReadIsNotReliedOnAndIsStopped() {
        fence.stop();
        failing = "runningTimeout";
        fence.start();
        assertThat(fence.lease()).isZero();
        assertThat(fence.mayRun()).isTrue();
    }

    @Test
    void aDeviceThatFailsToStartIsNotReliedOnAndIsStopped() {
        fence.stop();
        failing = "start";
        fence.start();
        assertThat(fence.end()).isZero();
        assertThat(fence.mayRun()).isTrue();
    }

    @Test
    void theGuaranteeIsWithdrawnAfterThreeFailedFeeds() {
        fence.start();
        failing = "feed";
        fence.guard();
        fence.guard();
        assertThat(fence.end()).isPositive();
        fence.guard();
        assertThat(fence.end()).isZero();
        assertThat(fence.lease()).isZero();
        assertThat(fence.isStarted())
                .as("the lease applies until the others know")
                .isTrue();
    }
}
