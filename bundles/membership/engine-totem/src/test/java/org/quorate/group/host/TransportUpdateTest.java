package org.quorate.group.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.group.GroupMember;
import org.quorate.ring.RingId;
import org.quorate.ring.TransportUse;
import org.quorate.ring.TransportUse.State;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.totem.RingSettings;

/** Two nodes, of which the first gets another version of its transport plugin. The ring id never changes. */
@Tag("slow")
class TransportUpdateTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int TOKEN_MILLIS = 4000;

    @TempDir
    Path state;

    private final MemoryNetwork network = new MemoryNetwork();
    private final List<RingHost> hosts = new ArrayList<>();
    private final List<LocalProcess> processes = new ArrayList<>();
    private final List<Recorder> recorders = new ArrayList<>();
    private final Transport old = plugin(network);
    private RingId ring = RingId.NONE;

    @AfterEach
    void stop() {
        processes.forEach(LocalProcess::close);
        hosts.forEach(RingHost::stop);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHealthyVersionTakesOver(boolean samePort) throws Exception {
        start();
        var newer = version(samePort, Set.of());
        assertThat(update(newer)).isEqualTo(TransportUse.IN_USE);
        assertRingRunsOn(newer);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVersionThatSendsNothingIsRefused(boolean samePort) throws Exception {
        start();
        assertThat(update(version(samePort, Set.of("send", "broadcast"))))
                .isEqualTo(new TransportUse(State.REFUSED, "it did not carry the token"));
        assertRingRunsOn(old);
    }

    @Test
    void aVersionThatCannotBeOpenedIsRefusedUntilNoOtherIsLeft() throws Exception {
        start();
        var repaired = new CompletableFuture<Boolean>();
        var newer = plugin((settings, receiver) -> {
            if (!repaired.isDone()) {
                throw new IOException("no licence");
            }
            return network.open(settings, receiver);
        });
        assertThat(update(newer).state()).isEqualTo(State.REFUSED);
        assertRingRunsOn(old);
        repaired.complete(true);
        hosts.getFirst().forget(old);
        assertThat(hosts.getFirst().useOf(newer)).isEqualTo(TransportUse.IN_USE);
    }

    /** All proxies have one class, so they count as versions of one plugin. */
    private static Transport plugin(Transport target) {
        return Bug.NULL.in(Transport.class, target, _ -> false, new CompletableFuture<>());
    }

    private Transport version(boolean samePort, Set<String> ignoredMethods) {
        return plugin((settings, receiver) -> {
            if (samePort && network.sessions() > 1) {
                throw new IOException("Address already in use");
            }
            return Bug.NULL.in(
                    TransportSession.class,
                    network.open(settings, receiver),
                    ignoredMethods::contains,
                    new CompletableFuture<>());
        });
    }

    private void start() throws Exception {
        var nodes = IntStream.of(1, 2)
                .mapToObj(node -> new TransportSettings.Node(node, "n" + node, new TreeMap<>()))
                .toList();
        for (int id = 1; id <= 2; id++) {
            var links = new TransportSettings(id, nodes, 1500, TOKEN_MILLIS, "passive", Optional.empty(), Map.of());
            var host = new RingHost(
                    new NodeSettings(1, RingSettings.of(id, TOKEN_MILLIS, 1500), links, "memory"),
                    new RingIdJournal(state, id),
                    OptionalLong::empty,
                    message -> {
                        throw new AssertionError(message);
                    },
                    () -> {},
                    new NamedTransports(Map.of("memory", old)),
                    RemovedNodesTest.with(new ArrayList<>()));
            hosts.add(host);
            recorders.add(new Recorder());
            processes.add(new LocalProcess(host, "test", new GroupMember(id, 42), recorders.getLast(), () -> {}));
            host.start();
            host.use(id == 1 ? old : network, "memory");
            host.join(processes.getLast());
        }
        for (var recorder : recorders) {
            recorder.awaitMembers(2);
        }
        ring = hosts.getFirst().status().ring();
    }

    /** Returns the result of the trial. */
    private TransportUse update(Transport newer) throws Exception {
        var host = hosts.getFirst();
        host.replace(newer);
        var use = host.useOf(newer);
        assertThat(use.state()).isEqualTo(State.ON_TRIAL);
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        while (use.state() == State.ON_TRIAL && System.nanoTime() - deadline < 0) {
            var turn = new CompletableFuture<Boolean>();
            host.execute(() -> host.schedule(Duration.ofMillis(50), () -> turn.complete(true)));
            turn.get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
            use = host.useOf(newer);
        }
        return use;
    }

    private void assertRingRunsOn(Transport transport) throws Exception {
        processes.getFirst().send(DEADLINE, ByteBuffer.wrap("after".getBytes(UTF_8)));
        for (var recorder : recorders) {
            recorder.awaitMessage("after");
        }
        assertThat(hosts).allSatisfy(host -> assertThat(host.status().ring()).isEqualTo(ring));
        assertThat(hosts.getFirst().useOf(transport)).isEqualTo(TransportUse.IN_USE);
        assertThat(network.sessions()).isEqualTo(2);
    }
}
