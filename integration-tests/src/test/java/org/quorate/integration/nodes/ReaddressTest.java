package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves nodes that have a single link. {@code ReaddressSiteTest} covers the management address and interruptions. */
@Tag("system")
@Tag("safety")
class ReaddressTest {
    /** Also uses the two following networks. */
    private static final int NETWORK = 171;

    private static final List<Integer> NODES = List.of(1, 2, 3);

    @TempDir
    Path directory;

    private static String readdress(BareMachines machines, int node, String... arguments) throws Exception {
        var all = new ArrayList<>(
                List.of("cluster", "readdress", "--home", machines.home(node).toString()));
        all.addAll(List.of(arguments));
        var result = Program.ofDistribution().run(all.toArray(String[]::new));
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.output();
    }

    private static String file(BareMachines machines, int node) throws IOException {
        return Files.readString(machines.home(node).resolve("etc/corosync.conf"));
    }

    private static String ring(BareMachines machines) throws Exception {
        return machines.shell(1, "pvecm:status")
                .lines()
                .filter(line -> line.startsWith("Ring ID"))
                .findFirst()
                .orElseThrow();
    }

    /** An occupied port keeps the trial from switching, so that n2 is killed during it. */
    private static void aTrialEndsWhenAParticipantLeaves(BareMachines machines) throws Exception {
        var address = machines.address(1, 3);
        try (var _ = new DatagramSocket(new InetSocketAddress(address, 5407))) {
            var command = new FutureTask<>(() -> machines.shell(1, "cluster:readdress --node n3 --link0 " + address));
            Thread.startVirtualThread(command);
            Await.match("unconfirmed", () -> machines.shell(2, "config:status"));
            machines.kill(2);
            assertThat(command.get()).contains("a node has left the cluster", "nothing was changed");
        }
        machines.start(2);
        machines.awaitVotes(2, 3);
        machines.awaitVotes(1, 3);
    }

    @Test
    void oneNodeMovesItsOnlyLinkAndThenAStoppedClusterMovesWithAnOutdatedNode() throws Exception {
        try (var machines = new BareMachines(directory, NETWORK)) {
            machines.done(1, "create", "move", "--name", "n1", "--link0", machines.address(0, 1));
            machines.start(1);
            machines.awaitVotes(1, 1);
            machines.join(2);
            machines.join(3);

            aTrialEndsWhenAParticipantLeaves(machines);

            var ring = ring(machines);
            for (int network : List.of(1, 0, 1)) {
                var address = machines.address(network, 3);
                assertThat(readdress(machines, 1, "--node", "n3", "--link0", address))
                        .contains("uses the new addresses");
                assertThat(file(machines, 2)).contains(address).doesNotContain("mcastport", "readdress");
            }
            assertThat(ring(machines)).isEqualTo(ring);

            machines.stop(3);
            readdress(machines, 1, "--node", "n2", "--link0", machines.address(1, 2), "--force");
            machines.stop(2);
            machines.stop(1);
            var list = Files.write(
                    directory.resolve("addresses"),
                    NODES.stream()
                            .map(n -> "n" + n + " link0=" + machines.address(2, n))
                            .toList());
            var before = file(machines, 1);
            readdress(machines, 1, list.toString(), "--offline", "--dry-run");
            assertThat(file(machines, 1)).isEqualTo(before);
            for (int node : NODES) {
                readdress(machines, node, list.toString(), "--offline");
            }
            assertThat(file(machines, 1)).isEqualTo(file(machines, 2)).isNotEqualTo(file(machines, 3));

            machines.start(3);
            machines.start(1);
            machines.awaitVotes(3, 3, 2);
            machines.start(2);
            machines.awaitVotes(2, 3);
            for (int node : NODES) {
                Await.until("n" + node + " uses the published file", () -> {
                    var own = file(machines, node);
                    return !own.contains("readdress")
                            && machines.shell(node, "tree:cat corosync.conf")
                                    .strip()
                                    .equals(own.strip());
                });
                assertThat(file(machines, node)).contains(machines.address(2, 1), machines.address(2, 3));
            }
        }
    }
}
