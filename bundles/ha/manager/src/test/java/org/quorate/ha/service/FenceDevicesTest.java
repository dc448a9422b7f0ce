package org.quorate.ha.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.quorate.fence.Fencing;

class FenceDevicesTest {
    private final FenceDevices devices = new FenceDevices(() -> true);
    private final List<String> calls = new ArrayList<>();

    private Fencing fencing(String name) {
        return (Fencing) Proxy.newProxyInstance(
                Fencing.class.getClassLoader(), new Class<?>[] {Fencing.class}, (_, method, arguments) -> {
                    calls.add(name + " " + method.getName() + " " + Objects.requireNonNull(arguments)[0]);
                    return null;
                });
    }

    @Test
    void anExpiredLeaseIsRecordedWhileTheFencingBundleIsStopped() throws InterruptedException {
        var first = fencing("v1");
        devices.add(first);
        devices.remove(first);
        devices.selfFenced("n2", 7);
        devices.add(fencing("v2"));
        devices.selfFenced("n3", 8);
        assertThat(calls).containsExactly("v1 selfFenced n2", "v2 selfFenced n3");
    }

    @Test
    void theDevicesAreUnknownBeforeTheServiceHasStartedUnlessThereIsNoFile() {
        assertThat(devices.areNodesKnown()).isFalse();
        assertThat(new FenceDevices(() -> false).areNodesKnown()).isTrue();
    }
}
