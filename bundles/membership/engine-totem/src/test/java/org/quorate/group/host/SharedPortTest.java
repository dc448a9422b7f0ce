package org.quorate.group.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.datagram.DatagramLoop;
import org.quorate.datagram.DatagramOptions;
import org.quorate.group.GroupException;
import org.quorate.group.GroupMember;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.totem.RingSettings;
import org.quorate.transport.session.LinkSession;
import org.quorate.transport.session.UnicastWire;

/** Two nodes on loopback sockets, and a plugin that is built on {@link LinkSession} and uses the port of the built-in transport. */
@Tag("slow")
class SharedPortTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Gives each test its own loopback address, so that no other test can take its ports. */
    private static final AtomicInteger ADDRESSES = new AtomicInteger();

    @TempDir
    Path state;

    private final Transport builtIn = overLinks('b');
    private final Map<String, Transport> providers = new ConcurrentHashMap<>(Map.of("builtin", builtIn));
    private final List<TransportSettings.Node> nodes = new ArrayList<>();
    private final List<NamedTransports> transports = new ArrayList<>();
    private final List<RingHost> hosts = new ArrayList<>();
    private final List<LocalProcess> processes = new ArrayList<>();
    private final List<Recorder> recorders = new ArrayList<>();
    private final BlockingQueue<String> fatal = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();
    private final FaultLog faults = new FaultLog();
    private int sent;

    private static Transport overLinks(int version) {
        var kind = new LinkSession.Kind("test", version, _ -> UnicastWire.MAKER, _ -> true, List.of());
        return (settings, receiver) -> LinkSession.open(kind, settings, receiver);
    }

    private NodeSettings settings(int id, long version, String transport) {
        var links = new TransportSettings(id, nodes, 1500, 2000, "passive", Optional.empty(), Map.of());
        return new NodeSettings(version, RingSettings.of(id, 4000, 1500), links, transport);
    }

    @BeforeEach
    void start() throws IOException, InterruptedException {
        for (int id = 1; id <= 2; id++) {
            var address = InetAddress.ofLiteral("127.77." + id + "." + ADDRESSES.incrementAndGet());
            try (var free = new DatagramSocket(0, address)) {
                var link = new InetSocketAddress(address, free.getLocalPort());
                nodes.add(new TransportSettings.Node(id, "n" + id, new TreeMap<>(Map.of(0, link))));
            }
        }
        for (int id = 1; id <= 2; id++) {
            transports.add(new NamedTransports(providers));
            var host = new RingHost(
                    settings(id, 1, "builtin"),
                    new RingIdJournal(state, id),
                    OptionalLong::empty,
                    fatal::add,
                    () -> {},
                    transports.getLast(),
                    RemovedNodesTest.with(new ArrayList<>()));
            hosts.add(host);
            recorders.add(new Recorder());
            host.start();
            host.use(builtIn, "builtin");
            processes.add(new LocalProcess(host, "test", new GroupMember(id, 42), recorders.getLast(), () -> {}));
            host.join(processes.getLast());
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
        assertThat(fatal).isEmpty();
    }

    private Transport plugin(Transport target, Bug bug, Predicate<String> methods) {
        Transport sessions = (settings, receiver) ->
                bug.in(faults.loader, TransportSession.class, target.open(settings, receiver), methods, release);
        return faults.watch(bug.in(faults.loader, Transport.class, sessions, methods, release));
    }

    /** Repeats each message: a session that starts without its predecessor's state can split the ring for a moment. */
    private void assertRingDelivers() throws Exception {
        for (var process : processes) {
            var text = "message " + sent++;
            try (var sender = Executors.newSingleThreadScheduledExecutor()) {
                var _ = sender.scheduleWithFixedDelay(() -> send(process, text), 0, 200, TimeUnit.MILLISECONDS);
                for (var recorder : recorders) {
                    recorder.awaitMessage(text);
                }
            }
        }
    }

    private static void send(LocalProcess process, String text) {
        try {
            process.send(DEADLINE, ByteBuffer.wrap(text.getBytes(UTF_8)));
        } catch (GroupException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void swap(long version, String name) throws Exception {
        for (var host : hosts) {
            assertThat(host.check(Optional.ofNullable(providers.get(name)).orElseThrow(), name))
                    .isEmpty();
            host.use(settings(host.nodeId(), version, name));
        }
        for (var node : transports) {
            assertThat(node.used().poll(DEADLINE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(name);
        }
        assertRingDelivers();
    }

    /** Runs alone, because an overloaded machine can lose the token. */
    @Test
    @ResourceLock("processors")
    void theRingSwapsToThePluginAndOnToABuiltInTransport() throws Exception {
        var ring = hosts.getFirst().status().ring();
        providers.put("plugin", plugin(overLinks('p'), Bug.ERROR, _ -> false));
        swap(2, "plugin");
        assertThat(hosts.getFirst().status().ring()).as("after the first swap").isEqualTo(ring);
        providers.put("other", overLinks('o'));
        swap(3, "other");
        assertThat(hosts.getFirst().status().ring()).isEqualTo(ring);
        faults.assertNone();
    }

    @Test
    @Execution(CONCURRENT)
    @ResourceLock(value = "processors", mode = ResourceAccessMode.READ)
    void aPluginThatWasOpenedAloneSharesItsPortLater() throws Exception {
        hosts.getFirst().use(plugin(builtIn, Bug.ERROR, _ -> false), "builtin");
        assertRingDelivers();
        assertThat(hosts.getFirst().check(overLinks('o'), "other")).isEmpty();
        faults.assertNone();
    }

    @Test
    @Execution(CONCURRENT)
    @ResourceLock(value = "processors", mode = ResourceAccessMode.READ)
    void aPluginWithAnUnsharedLoopStaysOffTheRingThread() {
        Set<String> threads = ConcurrentHashMap.newKeySet();
        Transport unshared = (settings, receiver) -> {
            new DatagramLoop().close();
            threads.add(Thread.currentThread().getName());
            return new MemoryNetwork().open(settings, receiver);
        };
        assertThat(hosts.getFirst().check(plugin(unshared, Bug.ERROR, _ -> false), "other"))
                .isEmpty();
        assertThat(threads).containsExactly("quorate-transport-io");
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @ResourceLock(value = "processors", mode = ResourceAccessMode.READ)
    @CsvSource({
        "open,ERROR",
        "open,NULL",
        "receive,ERROR",
        "send,ERROR",
        "broadcast,ERROR",
        "flush,ERROR",
        "wakeup,ERROR",
        "wakeup,BLOCK",
        "links,ERROR",
        "links,NULL",
        "linkProblems,NULL"
    })
    void aFaultyPluginIsReplacedByAnotherProvider(String method, Bug bug) throws Exception {
        var struck = new CompletableFuture<Boolean>();
        Predicate<String> faulty =
                name -> name.equals(method) && (onRingThread() || name.equals("wakeup")) && struck.complete(true);
        hosts.getFirst().use(plugin(builtIn, bug, faulty), "builtin");
        for (int i = 0; i < 1000 && !struck.isDone(); i++) {
            hosts.getFirst().wake(); // reaches the plugin only while the ring thread waits
            assertRingDelivers();
        }
        faults.assertNext("." + method + " " + bug.symptom);
        assertRingDelivers();
    }

    private static boolean onRingThread() {
        return Thread.currentThread().getName().equals("quorate-ring");
    }

    @Test
    @Execution(CONCURRENT)
    @ResourceLock(value = "processors", mode = ResourceAccessMode.READ)
    void aFaultyListenerOnTheSharedSocketDoesNotAffectTheActiveTransport() throws Exception {
        Transport listening = (settings, receiver) -> {
            if (onRingThread()) {
                var loop = new DatagramLoop(settings.localNodeId());
                loop.bind(
                        settings.local().addresses().firstEntry().getValue(),
                        new DatagramOptions(1 << 20, true, true),
                        (_, _) -> Bug.ERROR.strike(release));
                return Bug.NULL.in(
                        faults.loader,
                        TransportSession.class,
                        new MemoryNetwork().open(settings, receiver),
                        method -> {
                            if (method.equals("close")) {
                                loop.close();
                            }
                            return false;
                        },
                        release);
            }
            return builtIn.open(settings, receiver);
        };
        hosts.getFirst().replace(plugin(listening, Bug.ERROR, _ -> false));
        assertRingDelivers();
        faults.assertNext("DatagramListener " + Bug.ERROR.symptom);
        assertRingDelivers();
    }

    @Test
    @Execution(CONCURRENT)
    @ResourceLock(value = "processors", mode = ResourceAccessMode.READ)
    void anOverdueCallIsInterruptedAndTheNodeContinues() throws Exception {
        hosts.getFirst().use(plugin(builtIn, Bug.NULL, method -> method.equals("send") && awaitInterrupt()), "builtin");
        assertRingDelivers();
        faults.assertNext("TransportSession.send " + Bug.BLOCK.symptom);
    }

    private static boolean awaitInterrupt() {
        try {
            return new CountDownLatch(1).await(DEADLINE.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @ResourceLock(value = "processors", mode = ResourceAccessMode.READ)
    @ValueSource(strings = {"open", "receive", "close"})
    void aCallThatStaysBlockedStopsTheNode(String method) throws Exception {
        var once = new AtomicBoolean(true);
        var blocking =
                plugin(builtIn, Bug.BLOCK, name -> name.equals(method) && onRingThread() && once.getAndSet(false));
        hosts.getFirst().replace(blocking);
        if (method.equals("close")) {
            hosts.getFirst().replace(builtIn);
        }
        faults.assertNext("." + method + " " + Bug.BLOCK.symptom);
        assertThat(fatal.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .contains("$Proxy", method, "blocks the ring thread");
    }
}
