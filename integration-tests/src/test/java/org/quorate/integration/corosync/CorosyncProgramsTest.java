package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.nodes.Await;

/**
 * Runs corosync's programs on a corosync node, and both Quorate's and corosync's programs on a Quorate node of the same ring. They print
 * the same text and exit code, except for what is specific to each node.
 */
@Tag("system")
class CorosyncProgramsTest {
    private static final int OURS = 2;
    private static final int LINKS = 2;

    /** Ours has another default for the second, so that it is set. */
    private static final String KNET = "transport: knet\n  miss_count_const: 5";

    private static final List<String> CALLS = List.of(
            "corosync-cfgtool",
            "corosync-cfgtool -h",
            "corosync-cfgtool -s",
            "corosync-cfgtool -b -s",
            "corosync-cfgtool -n",
            "corosync-cfgtool --nodes",
            "corosync-cfgtool -a 3",
            "corosync-cfgtool -a 9",
            "corosync-cfgtool -a 0",
            "corosync-cfgtool -k x",
            "corosync-cfgtool -z",
            "corosync-quorumtool",
            "corosync-quorumtool -h",
            "corosync-quorumtool -s",
            "corosync-quorumtool -l",
            "corosync-quorumtool -a",
            "corosync-quorumtool -p",
            "corosync-quorumtool -siH",
            "corosync-quorumtool -li -o a",
            "corosync-quorumtool -lo i",
            "corosync-quorumtool -lo n",
            "corosync-quorumtool -e 0",
            "corosync-quorumtool -z",
            "corosync-cmapctl -h",
            "corosync-cmapctl -z",
            "corosync-cmapctl nodelist.node. quorum.",
            "corosync-cmapctl nothing.",
            "corosync-cmapctl -g totem.version",
            "corosync-cmapctl -q -g totem.cluster_name",
            "corosync-cmapctl -g totem.nothing",
            "corosync-cmapctl -m nothing",
            "corosync-cmapctl -s own.key str value",
            "corosync-cmapctl -s own.number dbl 1.5",
            "corosync-cmapctl -s own.bytes bin /etc/hostname",
            "corosync-cmapctl own.",
            "corosync-cmapctl -b own.",
            "corosync-cmapctl -s own.key u8 300",
            "corosync-cmapctl -s own.key u8 x",
            "corosync-cmapctl -s own.key nothing 1",
            "corosync-cmapctl -s own.key u8",
            "corosync-cmapctl -d own.key",
            "corosync-cmapctl -d own.key",
            "corosync-cmapctl -D own.",
            "corosync-cmapctl own.",
            "corosync-cmapctl -C all",
            "corosync-cmapctl -C nothing");

    /** Only for corosync's programs. */
    private static final List<String> SOCKET_CALLS = List.of(
            "corosync-cfgtool -k 9",
            "corosync-cfgtool -L",
            "corosync-cfgtool -R",
            "corosync-quorumtool -e 1",
            "corosync-quorumtool -v 1 -n 9",
            "corosync-cmapctl -s totem.cluster_name str other",
            "corosync-cmapctl -s ab u8 1",
            "corosync-cmapctl -g config.reload_in_progress");

    /** Of these we have fewer keys, but each of them as corosync has it. */
    private static final List<String> MAPS =
            List.of("corosync-cmapctl", "corosync-cmapctl -m stats stats.srp. stats.knet.");

    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    @Test
    void oursAnswerAsCorosyncsDoInTheSameRing() throws Exception {
        try (var cluster = new MixedCluster(folder, 3, OURS)) {
            cluster.configure(cluster.configuration().withGenerousToken().withTotem(KNET, LINKS));
            cluster.ours().startAfter(DropInTest.PRIVATE_DIRECTORIES, "--ipc");
            cluster.whole();
            Await.until("both know how large packets may be on all links", () -> areMeasured(cluster));
            for (var call : CALLS) {
                assertThat(ofOurs(cluster, call)).as(call).isEqualTo(ofCorosync(cluster, call));
            }
            for (var call : Stream.concat(CALLS.stream(), SOCKET_CALLS.stream()).toList()) {
                assertThat(throughSockets(cluster, call))
                        .as("%s with --ipc", call)
                        .isEqualTo(ofCorosync(cluster, call));
            }
            for (var call : List.of("corosync-cpgtool", "corosync-cpgtool -e", "corosync-cpgtool -n")) {
                assertThat(throughSockets(cluster, call).lines())
                        .as("%s, whose groups have no defined order", call)
                        .containsExactlyInAnyOrderElementsOf(
                                ofCorosync(cluster, call).lines().toList());
            }
            for (var call : MAPS) {
                var ours = ofOurs(cluster, call);
                var keys = ours.lines().map(CorosyncProgramsTest::key).collect(Collectors.toSet());
                assertThat(keys).hasSizeGreaterThan(20);
                assertThat(with(keys, ours)).as(call).isEqualTo(with(keys, ofCorosync(cluster, call)));
                assertThat(with(keys, throughSockets(cluster, call))).as(call).isEqualTo(with(keys, ours));
            }
        }
    }

    private static boolean areMeasured(MixedCluster cluster) throws IOException, InterruptedException {
        var real = cluster.real(0).ask("corosync-cfgtool", "-n").output();
        var ours = cluster.ours().ask("corosync-cfgtool", "-n").output();
        return real.split("connected mtu: 1446\n").length == 2 * LINKS + 1
                && ours.split("connected mtu: 1458\n").length == 2 * LINKS + 1;
    }

    private static String ofCorosync(MixedCluster cluster, String call) {
        var real = cluster.real(0);
        return alike(cluster.network(), real.ask(call.split(" ")), real.id(), OURS);
    }

    private static String ofOurs(MixedCluster cluster, String call) throws IOException, InterruptedException {
        var words = call.split(" ");
        var answer = cluster.ours().ask(words[0], Arrays.copyOfRange(words, 1, words.length));
        return alike(cluster.network(), answer, OURS, cluster.real(0).id());
    }

    private static String throughSockets(MixedCluster cluster, String call) {
        return alike(
                cluster.network(),
                cluster.ours().inMounts(call.split(" ")),
                OURS,
                cluster.real(0).id());
    }

    /** What must differ is named alike: the node itself, the other one of the two that are compared, time and counters. */
    private static String alike(Network network, Command.Answer answer, int self, int other) {
        var text = answer.output()
                .replaceAll("(?m)^Date: .*$", "Date:")
                .replaceAll("(?m)^(Local node ID |Node ID: +(?:0x0+)?)" + self + "\\b", "$1self")
                .replaceAll("(?m)^((?: +|0x0+)" + self + " .*) \\(local\\)$", "$1")
                .replaceAll("(nodeid: +" + self + ":\t)localhost", "$1connected")
                .replaceAll("(?<others>status\t= .{" + (self - 1) + "})n", "${others}3")
                .replace("nodeid: " + other + " reachable", "nodeid: other reachable")
                .replace("mtu: 1458", "mtu: 1446") // the header of data is shorter than what libknet takes off
                .replaceAll("(?m)^(stats\\.\\S+ \\(\\w+\\)) = .*$", "$1")
                .replace("stats.knet.node" + other + ".", "stats.knet.other.")
                .replaceAll("(?m)^((?:logging.logfile|system.state_dir) .*)/n" + self + "/", "$1/self/")
                .replaceAll("(?m)^(runtime.votequorum.this_node_id .* = )" + self + "$", "$1self")
                .replaceAll("(?m)^(nodelist.local_node_pos .* = )" + (self - 1) + "$", "$1self");
        for (int link = 0; link < LINKS; link++) {
            text = text.replace("addr\t= " + network.address(self, link), "addr\t= self")
                    .replace("(" + network.address(self, link) + "->", "(self->")
                    .replace("->" + network.address(other, link) + ")", "->other)");
        }
        return text + "exit code " + answer.exitCode();
    }

    private static String key(String line) {
        return line.split(" ")[0];
    }

    /** Lines with one of these keys; of statistics corosync does not sort them. */
    private static String with(Set<String> keys, String text) {
        return text.lines().filter(line -> keys.contains(key(line))).sorted().collect(Collectors.joining("\n"));
    }
}
