package org.quorate.quorum.qnetd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.node.NodeHome;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.spi.quorum.Heuristics.Result;
import org.quorate.spi.quorum.QuorumDevice;

/** With the QNetd server of the corosync project. */
@Tag("system")
class QnetdDeviceTest {
    private static final Path PROGRAM = Path.of("/usr/bin/corosync-qnetd");
    private static final Result FAILED = Result.failed("test", "exited with status 1");
    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** Of this test alone, so that the port is free. */
    private final String address = address(ProcessHandle.current().pid(), NUMBER.incrementAndGet());

    private final List<Node> nodes = new ArrayList<>();
    private @Nullable Process server;
    private int port;
    private String model = "net";
    private String moreOptions = "";
    private volatile Heuristics.Mode mode = Heuristics.Mode.OFF;

    @TempDir
    Path folder;

    private static String address(long pid, int number) {
        return "127." + (100 + number) + "." + pid / 250 % 250 + "." + (1 + pid % 250);
    }

    @BeforeEach
    void isInstalled() {
        boolean installed = Files.isExecutable(PROGRAM);
        if (!installed) {
            System.err.println("SKIPPED: the tests with a QNetd server need the package corosync-qnetd");
        }
        assumeTrue(installed, "the package corosync-qnetd is not installed");
    }

    /** An installed corosync-qnetd service has the default port on all addresses. */
    @BeforeEach
    void choosePort() throws IOException {
        try (var probe = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            port = probe.getLocalPort();
        }
    }

    private void arbitrate(String tls) throws IOException {
        Files.createDirectories(folder.resolve("nssdb"));
        server = new ProcessBuilder(
                        PROGRAM.toString(),
                        "-f",
                        "-s",
                        tls,
                        "-l",
                        address,
                        "-p",
                        Integer.toString(port),
                        "-S",
                        "nss_db_dir=%1$s/nssdb,lock_file=%1$s/lock,local_socket_file=%1$s/socket".formatted(folder))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        while (!isHeard()) {
            assertThat(server.isAlive())
                    .as(Files.readString(folder.resolve("log")))
                    .isTrue();
            Thread.onSpinWait();
        }
    }

    private boolean isHeard() throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port));
            return true;
        } catch (ConnectException e) {
            return false;
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (var node : nodes) {
            node.device.close();
        }
        stopServer();
    }

    private void stopServer() throws InterruptedException {
        if (server != null) {
            server.destroy();
            server.waitFor();
        }
    }

    /** What a node hears from its device. */
    private final class Node implements DeviceVotes, Heuristics {
        final int id;
        final Counts counts = new Counts();
        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        final QnetdReport report = new QnetdReport();
        final QnetdDevice device;

        /** A run blocks until the test supplies its result. */
        final BlockingQueue<Result> results = new LinkedBlockingQueue<>();

        /** Separate, so that a periodic run that is being cancelled cannot take the result for a new ring. */
        final BlockingQueue<Result> periodicResults = new LinkedBlockingQueue<>();

        /** Delays the reply to a rejection. */
        volatile CountDownLatch mayReply = new CountDownLatch(0);

        Node(int id, String tls) throws Exception {
            this.id = id;
            device = new QnetdDevice(
                    this, counts, report, this, new NodeHome(folder, folder, Optional.empty(), Optional.empty()));
            device.configure(configuration(id, tls));
            nodes.add(this);
        }

        void isIn(long ring, Integer... members) {
            counts.quorumChanged(new QuorumStatus(
                    "",
                    id,
                    new RingId(members[0], ring),
                    members.length > 1,
                    3,
                    3,
                    members.length,
                    2,
                    Set.of(),
                    Arrays.stream(members)
                            .map(member -> new QuorumStatus.Node(member, 1, "n" + member, ""))
                            .toList()));
        }

        @Override
        public boolean say(Opinion opinion, RingId ring) throws InterruptedException {
            heard.add(opinion + " " + ring.sequence());
            if (opinion == Opinion.AGAINST) {
                mayReply.await();
            }
            return true;
        }

        @Override
        public void leave() {}

        @Override
        public Mode mode() {
            return mode;
        }

        @Override
        public Duration interval() {
            return Duration.ZERO;
        }

        @Override
        public Duration timeout(Trigger trigger) {
            return Duration.ofMinutes(1);
        }

        @Override
        public Result run(Trigger trigger) throws InterruptedException {
            var source = trigger == Trigger.PERIODIC ? periodicResults : results;
            return mode == Mode.OFF ? Result.UNDEFINED : source.take();
        }

        QuorumDevice.Report state() {
            return report.report().orElseThrow();
        }

        void hears(String wanted) throws InterruptedException {
            var others = new ArrayList<String>();
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            while (!others.contains(wanted)) {
                var next = heard.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS);
                assertThat(next).as("%s after %s", wanted, others).isNotNull();
                others.add(next);
            }
        }
    }

    private ActiveConfiguration configuration(int id, String tls) throws Exception {
        var cluster = ClusterConfig.parse(
                """
                totem {
                  version: 2
                  cluster_name: demo
                }
                nodelist {
                  node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                  }
                  node {
                    nodeid: 2
                    ring0_addr: 127.0.0.2
                  }
                }
                quorum {
                  provider: corosync_votequorum
                  device {
                    model: %s
                    votes: 1
                    timeout: 2000
                    net {
                      host: %s
                      port: %d
                      tls: %s
                      %s
                    }
                    heuristics {
                      mode: %s
                      exec_test: /bin/true
                    }
                  }
                }
                """.formatted(
                        model, address, port, tls, moreOptions, mode.name().toLowerCase(Locale.ROOT)),
                "test");
        var members = new ClusterMembers(
                id,
                List.of(
                        new ResolvedNode(1, "n1", 1, new java.util.TreeMap<>()),
                        new ResolvedNode(2, "n2", 1, new java.util.TreeMap<>())));
        return (ActiveConfiguration) Proxy.newProxyInstance(
                ActiveConfiguration.class.getClassLoader(),
                new Class<?>[] {ActiveConfiguration.class},
                (_, method, _) -> switch (method.getName()) {
                    case "cluster" -> cluster;
                    case "members" -> members;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    @Test
    void ofTwoHalvesOneGetsTheVoteAndWhoIsLeftGetsIt() throws Exception {
        arbitrate("off");
        var first = new Node(1, "off");
        var second = new Node(2, "off");
        first.isIn(4, 1, 2);
        second.isIn(4, 1, 2);
        first.hears("FOR 4");
        second.hears("FOR 4");
        first.isIn(8, 1);
        second.isIn(8, 2);
        second.hears("AGAINST 8");
        first.hears("FOR 8");
        first.device.close();
        nodes.remove(first);
        second.hears("FOR 8");
    }

    @Test
    void aReturningNodeThatIsIsolatedDoesNotTakeTheVoteOfTheActivePartition() throws Exception {
        arbitrate("off");
        var second = new Node(2, "off");
        second.isIn(8, 2);
        second.hears("FOR 8");
        var first = new Node(1, "off");
        first.isIn(12, 1);
        first.hears("AGAINST 12");
        assertThat(second.heard).doesNotContain("AGAINST 8");
    }

    @Test
    void theTieBreakerAloneDecidesIfTheActivePartitionIsNotKept() throws Exception {
        moreOptions = "keep_active_partition_tie_breaker: off";
        arbitrate("off");
        var second = new Node(2, "off");
        second.isIn(8, 2);
        second.hears("FOR 8");
        var first = new Node(1, "off");
        first.isIn(12, 1);
        first.hears("FOR 12");
        second.hears("AGAINST 8");
    }

    /** The nodes reconnect after random pauses, so one round could pass by chance. */
    @Test
    void theActivePartitionKeepsTheVoteAcrossRestartsOfTheServer() throws Exception {
        arbitrate("off");
        var second = new Node(2, "off");
        second.isIn(8, 2);
        second.hears("FOR 8");
        var first = new Node(1, "off");
        first.isIn(12, 1);
        first.hears("AGAINST 12");
        for (int restarts = 0; restarts < 4; restarts++) {
            stopServer();
            first.hears("SILENT 0");
            second.hears("SILENT 0");
            arbitrate("off");
            first.hears("AGAINST 12");
            second.hears("FOR 8");
        }
    }

    @Test
    void aNodeThatStopsItsRingLeavesTheVoteToTheOther() throws Exception {
        arbitrate("off");
        var first = new Node(1, "off");
        var second = new Node(2, "off");
        first.isIn(4, 1, 2);
        second.isIn(4, 1, 2);
        first.hears("FOR 4");
        second.hears("FOR 4");
        first.counts.quorumChanged(new QuorumStatus("", 1, RingId.NONE, false, 3, 3, 0, 2, Set.of(), List.of()));
        second.isIn(8, 2);
        second.hears("FOR 8");
        first.isIn(12, 1, 2);
        second.isIn(12, 1, 2);
        first.hears("FOR 12");
    }

    /** Returns two nodes that are split, of which only the second passes. The tie breaker would choose the first. */
    private List<Node> splitWithHeuristics(Heuristics.Mode wanted) throws Exception {
        mode = wanted;
        arbitrate("off");
        var both = List.of(new Node(1, "off"), new Node(2, "off"));
        for (var node : both) {
            node.results.add(Result.PASS);
            node.isIn(4, 1, 2);
        }
        for (var node : both) {
            node.hears("FOR 4");
        }
        for (var node : both) {
            node.isIn(8, node.id);
            node.hears("UNDECIDED 8");
        }
        return both;
    }

    @Test
    void theHalfWhoseHeuristicsPassWinsASplit() throws Exception {
        var both = splitWithHeuristics(Heuristics.Mode.SYNC);
        both.getFirst().results.add(FAILED);
        both.getLast().results.add(Result.PASS);
        both.getLast().hears("FOR 8");
        assertThat(both.getFirst().heard).contains("AGAINST 8").doesNotContain("FOR 8");
        var loser = both.getFirst().state();
        assertThat(loser.reason())
                .isEqualTo("the QNetd server votes for another partition; heuristic exec_test exited with status 1");
        assertThat(loser.otherPartition()).isPresent();
        assertThat(both.getLast().state().otherPartition()).isEmpty();
    }

    @Test
    void aChangedResultMovesTheVoteDuringASplit() throws Exception {
        var both = splitWithHeuristics(Heuristics.Mode.ON);
        both.forEach(node -> node.results.add(Result.PASS));
        both.getFirst().hears("FOR 8");
        both.getLast().hears("AGAINST 8");
        both.getFirst().periodicResults.add(FAILED);
        both.getLast().hears("FOR 8");
        assertThat(both.getFirst().heard).contains("AGAINST 8");
    }

    @Test
    void aLateReplyToARejectionDoesNotLeaveBothHalvesWithoutTheVote() throws Exception {
        var both = splitWithHeuristics(Heuristics.Mode.ON);
        var first = both.getFirst();
        var second = both.getLast();
        both.forEach(node -> node.mayReply = new CountDownLatch(1));
        both.forEach(node -> node.results.add(Result.PASS));
        second.hears("AGAINST 8");
        first.periodicResults.add(FAILED);
        first.hears("AGAINST 8");
        // The server has chosen the second node, and waits for the reply of the first.
        var lastMessage = second.state().proof();
        second.mayReply.countDown();
        while (second.state().proof().equals(lastMessage)) {
            Thread.onSpinWait();
        }
        first.mayReply.countDown();
        second.hears("FOR 8");
    }

    @Test
    void switchingHeuristicsOffClearsAFailure() throws Exception {
        var both = splitWithHeuristics(Heuristics.Mode.SYNC);
        both.getFirst().results.add(FAILED);
        both.getLast().results.add(FAILED);
        both.getFirst().hears("FOR 8");
        mode = Heuristics.Mode.OFF;
        both.getLast().device.configure(configuration(2, "off"));
        both.getLast().hears("FOR 8");
    }

    @Test
    void anotherModelLeavesTheClientIdle() throws Exception {
        model = "other";
        var node = new Node(1, "off");
        node.isIn(4, 1);
        assertThat(node.report.report()).isEmpty();
        node.device.close();
        assertThat(node.heard).isEmpty();
    }

    @Test
    void aRestartedServerIsAskedAgain() throws Exception {
        var node = new Node(1, "off");
        node.isIn(4, 1);
        node.hears("SILENT 0");
        arbitrate("off");
        node.hears("FOR 4");
        stopServer();
        node.hears("SILENT 0");
        arbitrate("off");
        node.hears("FOR 4");
    }

    /** What {@code corosync-qnetd-certutil} and {@code corosync-qdevice-net-certutil} do. */
    private void certify(String cluster) throws Exception {
        var tools = new ProcessBuilder("sh", "-c", "command -v certutil && command -v pk12util").start();
        assumeTrue(tools.waitFor() == 0, "certutil and pk12util (package libnss3-tools) are not installed");
        var files = Files.createDirectories(folder.resolve("etc/qdevice"));
        run("""
                set -e
                mkdir -p nssdb
                head -c 512 /dev/urandom > noise
                certutil -N -d nssdb --empty-password
                printf 'y\n0\ny\n' | certutil -S -d nssdb -n "QNet CA" -s "CN=QNet CA" -t CT,, -x -m 1 -2 -z noise
                certutil -S -d nssdb -n "QNetd Cert" -s "CN=Qnetd Server" -c "QNet CA" -t u,, -m 2 -z noise
                certutil -S -d nssdb -n "Cluster Cert" -s "CN=%s" -c "QNet CA" -t u,, -m 3 -z noise
                pk12util -o %2$s/qdevice-net-node.p12 -d nssdb -n "Cluster Cert" -W ''
                certutil -L -a -d nssdb -n "QNet CA" > %2$s/qnetd-cacert.crt
                """.formatted(cluster, files));
    }

    private void run(String script) throws Exception {
        var shell = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("certutil").toFile())
                .start();
        assertThat(shell.waitFor())
                .as(Files.readString(folder.resolve("certutil")))
                .isZero();
    }

    @Test
    void theConnectionIsSecuredWithTheCertificatesOfTheCluster() throws Exception {
        certify("demo");
        arbitrate("req");
        var node = new Node(1, "on");
        node.isIn(4, 1);
        node.hears("FOR 4");
    }

    @Test
    void anotherClusterIsRefused() throws Exception {
        certify("other");
        arbitrate("req");
        var node = new Node(1, "required");
        node.isIn(4, 1);
        node.hears("SILENT 0");
        assertThat(node.heard).doesNotContain("FOR 4");
    }

    @Test
    void usesTheDatabaseOfCorosyncQdeviceAlsoAfterANewSetup() throws Exception {
        var node = new Node(1, "on");
        for (int ring : List.of(4, 8)) {
            stopServer();
            run("rm -rf nssdb etc");
            certify("demo");
            // What corosync-qdevice-net-certutil leaves after -i and -m.
            run("""
                    set -e
                    cd etc/qdevice
                    mkdir -p net/nssdb
                    touch net/nssdb/pwdfile.txt
                    certutil -N -d net/nssdb --empty-password
                    certutil -A -d net/nssdb -n "QNet CA" -t CT,c,c -i qnetd-cacert.crt
                    pk12util -i qdevice-net-node.p12 -d net/nssdb -W ''
                    rm qnetd-cacert.crt qdevice-net-node.p12
                    """);
            assertThat(node.report.toolStatus(false).orElseThrow()).endsWith("State:\t\t\tConnect failed\n");
            arbitrate("req");
            node.isIn(ring, 1);
            node.hears("FOR " + ring);
            assertThat(node.report.toolStatus(true).orElseThrow().lines())
                    .contains(
                            "Membership node list:\t1",
                            "Algorithm:\t\tFifty-Fifty split",
                            "Tie-breaker:\t\tNode with lowest node ID",
                            "State:\t\t\tConnected",
                            "TLS active:\t\tYes (client certificate sent)");
        }
    }
}
