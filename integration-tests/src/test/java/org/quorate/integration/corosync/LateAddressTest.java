package org.quorate.integration.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.integration.nodes.Await;

/** A node starts before the addresses of its links are configured. */
@Tag("system")
class LateAddressTest {
    @TempDir
    Path folder;

    @BeforeAll
    static void assume() throws IOException {
        Peers.assume();
    }

    @ParameterizedTest
    @ValueSource(strings = {"knet", "udpu", "udp"})
    void linksComeUpAsTheirAddressesAppear(String transport) throws Exception {
        try (var cluster = new EngineCluster(folder, Collections.nCopies(2, EngineCluster.Engine.TOTEM))) {
            var network = cluster.network();
            var configuration = Configuration.of(network).withGenerousToken().withTotem("transport: " + transport, 2);
            cluster.configure(configuration);
            network.removeAddress(1, 1);
            network.removeAddress(2, 0);
            network.removeAddress(2, 1);
            var first = cluster.node(1);
            var second = cluster.node(2);
            first.start();
            second.start();

            Await.until("n2 reports both links", () -> links(second).contains(missing(network, 2, 1)));
            assertThat(links(second)).contains(missing(network, 2, 0));
            assertThat(second.shell("node:state").output()).contains("quorate=no", "members=\n");

            network.addAddress(2, 0);
            cluster.awaitRing(2);
            assertThat(links(first)).containsPattern("(?m)^1 +1 .* down$").contains(missing(network, 1, 1));
            assertThat(first.ask("corosync-cfgtool", "-s").output()).contains(missing(network, 1, 1));

            cluster.configure(configuration.withVersion(2));
            assertThat(first.shell("config:reload; config:status").output()).contains("version 2 is in use");

            network.addAddress(1, 1);
            network.addAddress(2, 1);
            Await.until("all links are up", () -> !links(first).matches("(?s).*(down|disconnected).*"));

            network.removeAddress(1, 0);
            Await.until("n1 reports link 0", () -> links(first).contains(missing(network, 1, 0)));
            cluster.awaitOneTree();
            assertThat(first.shell("tree:mkdir over-link-1").exitCode()).isZero();
        }
    }

    private static String links(QuorateNode node) throws IOException, InterruptedException {
        return node.shell("ring:links").output();
    }

    private static String missing(Network network, int node, int link) {
        return "link " + link + ": address " + network.address(node, link) + " is not configured on this host";
    }
}
