package org.quorate.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.access.NodeCertificates;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.peer.PeerService;
import org.quorate.peers.Message.Offer;
import org.quorate.peers.Message.Request;

@Timeout(60)
@Tag("slow")
class RingPeersTest {
    private static final Map<String, Object> ECHO = Map.of(PeerService.NAME, "echo");
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final List<KeyStore> KEYS = new ArrayList<>();

    private final List<RingPeers> nodes = new ArrayList<>();
    private final CompletableFuture<String> served = new CompletableFuture<>();
    private final PeerService echo = connection -> {
        served.complete(connection.node());
        connection.input().transferTo(connection.output());
    };
    private UnaryOperator<Message> ring = message -> message;

    @BeforeAll
    static void createKeys(@TempDir Path directory) throws Exception {
        for (var algorithm : List.of("RSA", "EC")) {
            var file = directory.resolve(algorithm).toFile();
            var keytool = new ProcessBuilder(
                    System.getProperty("java.home") + "/bin/keytool",
                    "-J-XX:TieredStopAtLevel=1",
                    "-genkeypair",
                    "-keyalg",
                    algorithm,
                    "-dname",
                    "CN=node",
                    "-storepass",
                    "secret",
                    "-keystore",
                    file.toString());
            assertThat(keytool.start().waitFor()).isZero();
            KEYS.add(KeyStore.getInstance(file, PASSWORD));
        }
    }

    @BeforeEach
    void startTwoNodes() {
        nodes.add(node(1));
        nodes.add(node(2));
        nodes.forEach(node -> node.membershipChanged(
                new MembershipChange(List.of(new GroupMember(1, 1), new GroupMember(2, 1)), List.of(), List.of())));
        nodes.get(1).addService(echo, ECHO);
    }

    @AfterEach
    void stop() {
        nodes.forEach(RingPeers::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void carriesBytesBothWaysAndNamesTheCaller(boolean encrypted) throws Exception {
        try (var connection = nodes.get(0).connect("n2", "echo", encrypted, Optional.of("127.91.240.0/24"))) {
            connection.output().write("hello".getBytes(UTF_8));
            assertThat(connection.input().readNBytes(5)).asString(UTF_8).isEqualTo("hello");
            assertThat(connection.remoteAddress().getHostAddress()).isEqualTo("127.91.240.2");
            assertThat(served.get()).isEqualTo("n1");
            nodes.get(1).removeService(echo, ECHO);
            assertThat(connection.input().read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusesAListenerWithAnotherCertificate(boolean encrypted) {
        ring = message -> message instanceof Offer o
                ? new Offer(o.recipient(), o.id(), o.address(), o.port(), "00", "")
                : message;
        assertThatThrownBy(() -> nodes.get(0).connect("n2", "echo", encrypted, Optional.empty()))
                .hasMessageContaining("cannot connect to node n2 at 127.91.240.2")
                .hasMessageContaining("certificate");
    }

    @Test
    void doesNotServeACallerWithAnotherCertificate() throws Exception {
        ring = message -> message instanceof Request r
                ? new Request(r.recipient(), r.id(), r.service(), r.encrypted(), r.network(), "00")
                : message;
        try (var connection = nodes.get(0).connect("n2", "echo", true, Optional.empty())) {
            assertThat(connection.input().read()).isEqualTo(-1);
        } catch (IOException _) {
            // A reset instead of the end of the stream.
        }
        assertThat(served).isNotDone();
    }

    @Test
    void aStrayConnectionDoesNotUseUpTheOffer() throws Exception {
        ring = message -> {
            if (message instanceof Offer offer) {
                try (var stray = new Socket(offer.address(), offer.port())) {
                    stray.getOutputStream().write(1);
                } catch (IOException e) {
                    served.completeExceptionally(e);
                }
            }
            return message;
        };
        try (var _ = nodes.get(0).connect("n2", "echo", true, Optional.empty())) {
            assertThat(served.get()).isEqualTo("n1");
        }
    }

    @Test
    void prefersTheManagementAddressAndUsesTheFirstLinkLast() throws Exception {
        assertThat(route(Optional.empty())).isEqualTo("127.91.240.2");
        refuseConnectionsTo("127.91.240.2");
        assertThat(route(Optional.empty()))
                .startsWith("127.91.243.2 this transfer uses cluster link 1 (127.91.243.2)")
                .contains("n2 is unreachable at 127.91.240.2");
        refuseConnectionsTo("127.91.240.2", "127.91.243.2");
        assertThat(route(Optional.empty())).startsWith("127.91.242.2 this transfer uses cluster link 0");
        refuseConnectionsTo("127.91.240.2", "127.91.243.2", "127.91.242.2");
        assertThatThrownBy(() -> route(Optional.empty()))
                .hasMessageContainingAll("at 127.91.240.2", "at 127.91.243.2", "at 127.91.242.2");
    }

    @Test
    void aConfiguredNetworkHasNoFallback() throws Exception {
        assertThat(route(Optional.of("127.91.242.0/24"))).contains("cluster link 0", "name another network");
        refuseConnectionsTo("127.91.240.2");
        assertThatThrownBy(() -> route(Optional.of("127.91.240.0/24"))).hasMessageContaining("at 127.91.240.2");
    }

    @Test
    void aCallerOfTheLastReleaseGetsTheFirstLink() throws Exception {
        ring = message -> message instanceof Request r
                ? new Request(r.recipient(), r.id(), r.service(), r.encrypted(), "", r.fingerprint())
                : message;
        assertThat(route(Optional.empty())).startsWith("127.91.242.2");
    }

    /** Redirects the offers at these addresses to a closed port. */
    private void refuseConnectionsTo(String... addresses) {
        ring = message -> message instanceof Offer o && List.of(addresses).contains(o.address())
                ? new Offer(o.recipient(), o.id(), o.address(), 1, o.fingerprint(), "")
                : message;
    }

    /** Returns the address of a new connection, and its notice. */
    private String route(Optional<String> network) throws Exception {
        try (var connection = nodes.get(0).connect("n2", "echo", false, network)) {
            return connection.remoteAddress().getHostAddress()
                    + connection.ringLinkNotice().map(notice -> " " + notice).orElse("");
        }
    }

    @Test
    void aBlockedWriteTimesOut() throws Exception {
        var done = new CountDownLatch(1);
        nodes.get(1).addService(_ -> done.await(), Map.of(PeerService.NAME, "deaf"));
        try (var connection = nodes.get(0).connect("n2", "deaf", true, Optional.empty())) {
            connection.timeout(Duration.ofMillis(100));
            assertThatThrownBy(() -> connection.output().write(new byte[64 << 20]))
                    .isInstanceOf(SocketTimeoutException.class);
        } finally {
            done.countDown();
        }
    }

    @Test
    void anOfferOfTheLastReleaseNamesNoPlugin() throws IOException {
        var offer = new Offer(1, "id", "127.0.0.1", 60_000, "00", "");
        var bytes = offer.encode();
        assertThat(Message.decode(bytes.limit(bytes.limit() - Short.BYTES))).contains(offer);
    }

    @Test
    void explainsEachRefusal() {
        var caller = nodes.get(0);
        assertThatThrownBy(() -> caller.connect("n9", "echo", true, Optional.empty()))
                .hasMessageContaining("not in the cluster");
        assertThatThrownBy(() -> caller.connect("n3", "echo", true, Optional.empty()))
                .hasMessageContaining("0.2.0 or later");
        assertThatThrownBy(() -> caller.connect("n2", "other", true, Optional.empty()))
                .hasMessageContaining("does not provide other");
        assertThatThrownBy(() -> caller.connect("n2", "echo", true, Optional.of("127.91.241.0/24")))
                .hasMessageContaining("no address in 127.91.241.0/24");
        for (var network : List.of("10.0.0.0", "10.0.0.0/33", "host/8", "10.0.0.0/-1")) {
            assertThatThrownBy(() -> caller.connect("n2", "echo", true, Optional.of(network)))
                    .hasMessageContaining("is not a network");
        }
    }

    @Test
    void selectsAnAddressOfTheSameFamily() throws IOException {
        var addresses = List.of(
                InetAddress.ofLiteral("10.0.0.1"),
                InetAddress.ofLiteral("fd00:1::5"),
                InetAddress.ofLiteral("fd00:2::5"));
        assertThat(Addresses.within("fd00:2::/64", addresses)).isEqualTo(addresses.get(2));
        assertThat(Addresses.within("::/0", addresses)).isEqualTo(addresses.get(1));
    }

    private RingPeers node(int id) {
        var all = List.of(1, 2, 3).stream()
                .map(n -> new ClusterNode(n, "n" + n, "127.91.240." + n, n == id, true))
                .toList();
        var group = fake(ProcessGroup.class, (_, method, arguments) -> {
            if (method.getName().equals("send")) {
                var message = ring.apply(
                        Message.decode(((ByteBuffer[]) arguments[1])[0]).orElseThrow());
                for (var node : nodes) {
                    node.delivered(new GroupMember(id, 1), message.encode());
                }
            }
            return null;
        });
        var directory = fake(
                NodeDirectory.class,
                (_, method, arguments) -> method.getName().equals("nodes")
                        ? all
                        : all.stream()
                                .filter(node -> node.name().equals(arguments[0]))
                                .findFirst());
        var certificates = fake(NodeCertificates.class, (_, _, arguments) -> {
            var source = KEYS.get(id - 1);
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "node",
                    source.getKey("mykey", PASSWORD),
                    (char[]) arguments[0],
                    source.getCertificateChain("mykey"));
            return store;
        });
        var members = new ClusterMembers(
                id,
                all.stream()
                        .map(node -> new ResolvedNode(node.nodeId(), node.name(), 1, links(node.nodeId())))
                        .toList());
        var known = fake(
                KnownNodes.class,
                (_, method, _) ->
                        method.getName().equals("members") ? members : InetAddress.ofLiteral("127.91.240." + id));
        return new RingPeers((_, _) -> group, directory, known, certificates);
    }

    private static TreeMap<Integer, InetSocketAddress> links(int id) {
        return new TreeMap<>(Map.of(
                0,
                new InetSocketAddress("127.91.242." + id, 5405),
                1,
                new InetSocketAddress("127.91.243." + id, 5406)));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
