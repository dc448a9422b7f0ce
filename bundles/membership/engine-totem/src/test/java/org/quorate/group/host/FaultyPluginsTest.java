package org.quorate.group.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.totem.RingSettings;

/**
 * Two nodes, of which the first has a faulty plugin. The fault is logged, and the ring keeps delivering. The cases mostly wait for
 * deadlines, so they run concurrently; annotating the class would also overlap them with other classes.
 */
@Tag("slow")
class FaultyPluginsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    Path state;

    private final MemoryNetwork network = new MemoryNetwork();
    private final List<RingHost> hosts = new ArrayList<>();
    private final List<LocalProcess> processes = new ArrayList<>();
    private final List<Recorder> recorders = new ArrayList<>();
    private final Map<String, Transport> providers = new ConcurrentHashMap<>(Map.of("memory", network));
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();
    private final Set<String> threads = ConcurrentHashMap.newKeySet();
    private final FaultLog faults = new FaultLog();
    private int sent;

    private static NodeSettings settings(int id, long version) {
        var nodes = IntStream.of(1, 2)
                .mapToObj(node -> new TransportSettings.Node(node, "n" + node, new TreeMap<>()))
                .toList();
        return new NodeSettings(
                version,
                RingSettings.of(id, 4000, 1500),
                new TransportSettings(id, nodes, 1500, 1000, "passive", Optional.empty(), Map.of("v", "" + version)),
                "memory");
    }

    @BeforeEach
    void start() throws IOException, InterruptedException {
        for (int id = 1; id <= 2; id++) {
            var host = new RingHost(
                    settings(id, 1),
                    new RingIdJournal(state, id),
                    OptionalLong::empty,
                    message -> {
                        throw new AssertionError(message);
                    },
                    () -> {},
                    new NamedTransports(providers),
                    RemovedNodesTest.with(new ArrayList<>()));
            hosts.add(host);
            recorders.add(new Recorder());
            host.start();
            host.use(network, "memory");
            join(host, "test", recorders.getLast());
        }
        for (var recorder : recorders) {
            recorder.awaitMembers(2);
        }
    }

    @AfterEach
    void stop() {
        release.complete(true);
        processes.forEach(LocalProcess::close);
        hosts.forEach(RingHost::stop);
        faults.close();
        assertThat(threads).doesNotContain("quorate-ring");
    }

    private LocalProcess join(RingHost host, String group, GroupListener listener) {
        var process = new LocalProcess(host, group, new GroupMember(host.nodeId(), 42), listener, () -> {});
        processes.add(process);
        host.join(process);
        return process;
    }

    private <T> T plugin(Class<T> type, T target, Bug bug, Predicate<String> methods) {
        var plugin = bug.in(
                faults.loader,
                type,
                target,
                method -> {
                    threads.add(Thread.currentThread().getName());
                    return methods.test(method);
                },
                release);
        return faults.watch(plugin);
    }

    private Transport transport(Bug bug, Predicate<String> methods) {
        Transport faultySessions =
                (settings, receiver) -> plugin(TransportSession.class, network.open(settings, receiver), bug, methods);
        return plugin(Transport.class, faultySessions, bug, methods);
    }

    private void assertFault(String text) throws InterruptedException {
        faults.assertNext(text);
    }

    private void assertRingDelivers() throws Exception {
        for (var process : processes.subList(0, 2)) {
            var text = "message " + sent++;
            process.send(DEADLINE, ByteBuffer.wrap(text.getBytes(UTF_8)));
            for (var recorder : recorders) {
                recorder.awaitMessage(text);
            }
        }
    }

    // ---- group listeners

    @ParameterizedTest
    @Execution(CONCURRENT)
    @CsvSource({"delivered,ERROR", "membershipChanged,ERROR", "delivered,BLOCK"})
    void aFaultyListenerAffectsOnlyItsGroup(String method, Bug bug) throws Exception {
        var ring = hosts.getFirst().status().ring();
        var listener = plugin(GroupListener.class, new Recorder(), bug, Set.of(method, "take")::contains);
        join(hosts.getFirst(), "plugin", listener).send(DEADLINE, ByteBuffer.allocate(1));
        assertFault("GroupListener." + method + " " + bug.symptom);
        assertRingDelivers();
        assertThat(hosts.getFirst().status().ring()).isEqualTo(ring);
    }

    @Test
    @Execution(CONCURRENT)
    void theTasksOfAListenerRunOnItsOwnThread() throws Exception {
        var failing = new CompletableFuture<LocalProcess>();
        var listener = plugin(GroupListener.class, new Recorder(), Bug.NULL, method -> {
            if (method.equals("delivered")) {
                failing.join().whenHeldByAll(() -> {
                    threads.add(Thread.currentThread().getName());
                    Bug.ERROR.strike(release);
                });
            }
            return false;
        });
        failing.complete(join(hosts.getFirst(), "plugin", listener));
        failing.join().send(DEADLINE, ByteBuffer.allocate(1));
        assertFault(Bug.ERROR.symptom); // the task can run within delivered, or later
        assertRingDelivers();
        assertThat(threads).containsExactly("quorate-group-plugin");
    }

    // ---- transports

    @Test
    @Execution(CONCURRENT)
    void aHealthyTransportCarriesTheRingAndIsReconfigured() throws Exception {
        hosts.getFirst().use(transport(Bug.ERROR, _ -> false), "memory");
        hosts.getFirst().use(settings(1, 2));
        for (int i = 0; i < 100; i++) {
            assertRingDelivers();
        }
        assertThat(network.updates).contains(settings(1, 2).links());
        assertThat(threads).contains("quorate-transport-io");
        faults.assertNone();
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @CsvSource({
        "open,ERROR", "open,NULL", "open,BLOCK", "receive,ERROR", "receive,BLOCK", "send,ERROR", "send,BLOCK",
        "broadcast,ERROR", "flush,ERROR", "wakeup,ERROR", "wakeup,BLOCK", "links,ERROR", "links,NULL", "links,BLOCK",
        "linkProblems,NULL"
    })
    void aFaultyTransportIsReplacedByAnotherProvider(String method, Bug bug) throws Exception {
        hosts.getFirst().use(transport(bug, method::equals), "memory");
        assertRingDelivers();
        assertFault("." + method + " " + bug.symptom);
        assertRingDelivers();
        network.awaitSessions(2);
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @CsvSource({"canUpdate,ERROR", "update,ERROR", "update,BLOCK"})
    void aTransportThatFailsToReconfigureIsReplaced(String method, Bug bug) throws Exception {
        hosts.getFirst().use(transport(bug, method::equals), "memory");
        hosts.getFirst().use(settings(1, 2));
        assertFault("." + method + " " + bug.symptom);
        assertRingDelivers();
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @CsvSource({"handOver,ERROR", "handOver,NULL", "handOver,BLOCK", "close,ERROR", "close,BLOCK"})
    void aFaultyTransportDoesNotPreventItsReplacement(String method, Bug bug) throws Exception {
        hosts.getFirst().use(transport(bug, method::equals), "memory");
        hosts.getFirst().replace(network);
        assertRingDelivers();
        assertFault("." + method + " " + bug.symptom);
        assertRingDelivers();
    }

    @Test
    @Execution(CONCURRENT)
    void aFaultySuccessorLeavesTheActiveTransportInUse() throws Exception {
        hosts.getFirst().replace(transport(Bug.ERROR, "takeOver"::equals));
        assertFault("takeOver " + Bug.ERROR.symptom);
        assertRingDelivers();
        network.awaitSessions(2);
    }

    @Test
    @Execution(CONCURRENT)
    void theOnlyProviderIsOpenedAgain() throws Exception {
        var first = new AtomicBoolean(true);
        var only = transport(Bug.ERROR, method -> method.equals("send") && first.getAndSet(false));
        providers.put("memory", only);
        hosts.getFirst().use(only, "memory");
        assertRingDelivers();
        assertFault("send " + Bug.ERROR.symptom);
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @EnumSource
    void theCheckOfATransportReportsAFault(Bug bug) throws Exception {
        assertThat(hosts.getFirst().check(transport(bug, "open"::equals), "other"))
                .hasValueSatisfying(problem -> assertThat(problem).contains(bug.symptom));
        assertRingDelivers();
    }

    @Test
    @Execution(CONCURRENT)
    void theCheckOfATransportReportsAPortInUseAndLeavesNothingOpen() throws Exception {
        Transport busy = (_, _) -> {
            throw new IOException("port 5405 is in use");
        };
        assertThat(hosts.getFirst().check(plugin(Transport.class, busy, Bug.ERROR, _ -> false), "other"))
                .hasValueSatisfying(problem -> assertThat(problem).contains("port 5405 is in use"));
        assertThat(hosts.getFirst().check(transport(Bug.ERROR, _ -> false), "other"))
                .isEmpty();
        assertThat(network.sessions()).isEqualTo(2);
        faults.assertNone();
    }

    // ---- service engines

    @Test
    @Execution(CONCURRENT)
    void aHealthyEngineSynchronizesAndSendsItsLastMessage() throws Exception {
        var other = new TalkativeEngine();
        var own = new TalkativeEngine();
        var engine = plugin(ServiceEngine.class, own, Bug.ERROR, _ -> false);
        hosts.getLast().attach(other);
        hosts.getFirst().attach(engine);
        own.await("2 members");
        assertRingDelivers();
        hosts.getFirst().detach(engine);
        other.await("goodbye of 1");
        faults.assertNone();
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @CsvSource({
        "serviceId,ERROR",
        "serviceId,BLOCK",
        "attached,ERROR",
        "attached,BLOCK",
        "syncBegin,ERROR",
        "syncBegin,BLOCK",
        "syncProcess,ERROR",
        "syncProcess,BLOCK",
        "syncActivate,ERROR",
        "delivered,ERROR",
        "delivered,BLOCK",
        "detached,ERROR",
        "detached,BLOCK"
    })
    void aFaultyEngineIsDetached(String method, Bug bug) throws Exception {
        var engine = plugin(ServiceEngine.class, new TalkativeEngine(), bug, method::equals);
        var other = new TalkativeEngine();
        hosts.getFirst().attach(engine);
        hosts.getLast().attach(other);
        other.await("2 members");
        assertRingDelivers();
        hosts.getLast().detach(other); // sends a message to the plugin
        if (method.equals("detached")) {
            hosts.getFirst().detach(engine);
        }
        assertFault("ServiceEngine." + method + " " + bug.symptom);
        assertRingDelivers();
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @ValueSource(ints = {-1, 2, 5, 65536})
    void anEngineCannotTakeTheIdOfAnotherService(int id) throws Exception {
        hosts.getFirst().attach(new TalkativeEngine());
        hosts.getFirst().attach(plugin(ServiceEngine.class, new TalkativeEngine(id), Bug.ERROR, _ -> false));
        assertFault("serviceId returned " + id);
        assertRingDelivers();
    }
}
