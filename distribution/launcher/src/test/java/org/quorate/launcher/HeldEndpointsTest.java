package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.node.lifecycle.ClientEndpoints.Kind;

class HeldEndpointsTest {
    private final String socket = "quorate-test-" + UUID.randomUUID();
    private final Map<String, Integer> stored = new HashMap<>();
    private final List<Runnable> timeouts = new ArrayList<>();
    private HeldEndpoints endpoints;

    @TempDir
    Path states;

    /** Returns the endpoints of a new process, which inherits what is stored. */
    private HeldEndpoints nextProcess() {
        timeouts.clear();
        var passed = new HashMap<>(stored);
        var store = new DescriptorStore() {
            @Override
            public OptionalInt inherited(String name) {
                var descriptor = passed.remove(name);
                return descriptor == null ? OptionalInt.empty() : OptionalInt.of(descriptor);
            }

            @Override
            public void put(String name, int descriptor) {
                stored.put(name, descriptor);
            }

            @Override
            public void remove(String name) {
                stored.remove(name);
            }
        };
        return new HeldEndpoints(store, new HeldEndpoints.Places(Optional.empty(), socket, states), timeouts::add);
    }

    @BeforeEach
    void open() {
        endpoints = nextProcess();
        assertThat(endpoints.open()).isFalse();
    }

    @AfterEach
    void release() {
        endpoints.release();
    }

    private boolean listens() throws IOException {
        return Files.readString(Path.of("/proc/net/unix")).contains("@" + socket + "@@@");
    }

    private void expire() {
        List.copyOf(timeouts).forEach(Runnable::run);
    }

    @Test
    void theNextProcessGetsTheSameEndpointAndItsState() throws IOException {
        assertThat(listens()).isTrue();
        var lease = endpoints.lease(Kind.SOCKET).orElseThrow();
        lease.save(new byte[] {7});
        lease.close();
        endpoints = nextProcess();
        assertThat(endpoints.open()).isTrue();
        var next = endpoints.lease(Kind.SOCKET).orElseThrow();
        assertThat(next.descriptor()).isEqualTo(lease.descriptor());
        assertThat(next.state().orElseThrow()).containsExactly(7);
        assertThat(endpoints.lease(Kind.MOUNT)).isEmpty();
    }

    @Test
    void anEndpointIsClosedOnlyIfItStaysWithoutAServer() throws IOException {
        endpoints.lease(Kind.SOCKET).orElseThrow().close();
        var lease = endpoints.lease(Kind.SOCKET).orElseThrow();
        lease.save(new byte[] {7});
        expire();
        assertThat(listens()).isTrue();
        lease.close();
        expire();
        assertThat(listens()).isFalse();
        assertThat(stored).isEmpty();
        assertThat(endpoints.lease(Kind.SOCKET).orElseThrow().state()).isEmpty();
        assertThat(listens()).isTrue();
    }

    @Test
    void nothingIsHeldWhilePveClusterIsStopped() throws IOException {
        endpoints.release();
        assertThat(endpoints.lease(Kind.SOCKET)).isEmpty();
        assertThat(listens()).isFalse();
        assertThat(stored).isEmpty();
    }

    @Test
    void aCededEndpointStaysClosedUntilABundleLeasesIt() throws IOException {
        endpoints.cede(Kind.SOCKET);
        endpoints.open();
        assertThat(listens()).isFalse();
        assertThat(stored).isEmpty();
        assertThat(endpoints.lease(Kind.SOCKET)).isPresent();
        assertThat(listens()).isTrue();
    }

    @Test
    void callersWaitForQuorumOnlyAfterARestart() {
        assertThat(endpoints.quorumTimeout()).isZero();
        endpoints.setRestarting(true);
        assertThat(endpoints.quorumTimeout()).isPositive();
    }
}
