package org.quorate.firewall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.firewall.rules.Sites.ENABLED;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterMembers;
import org.quorate.config.KnownNodes;
import org.quorate.node.NodeHome;
import org.quorate.plugin.kit.MemoryTree;

@Timeout(60)
class FirewallServiceTest {
    private final MemoryTree tree = new MemoryTree();
    private final BlockingQueue<String> scripts = new LinkedBlockingQueue<>();

    @Test
    void changedFilesAreLoadedWithoutThePeriodicCheck(@TempDir Path root) throws Exception {
        var home = new NodeHome(root, root.resolve("corosync.conf"), Optional.empty(), Optional.empty());
        Files.createDirectories(home.state());
        var nodes = new OneNode();
        var service = new FirewallService(
                home, new Sources(tree, nodes, null, null), nodes, new RecordingKernel(), Duration.ofDays(1));
        try {
            service.setEnforce(true);
            awaitScript("delete table");
            assertThat(tree.watched()).containsOnly("firewall", "nodes/n1/host.fw", "datacenter.cfg");

            write("firewall/cluster.fw", ENABLED + "policy_in: ACCEPT\n[RULES]\nIN DROP -p tcp -dport 4711\n");
            awaitScript("4711");
            write("nodes/n1/host.fw", "[RULES]\nIN DROP -p tcp -dport 4712\n");
            awaitScript("4712");
        } finally {
            service.close();
        }
        assertThat(tree.watched()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "firewall/n2.fw, nodes/n2/host.fw",
        "nodes/n2/n2.fw, nodes/n2/host.fw",
        "cluster.fw, firewall/cluster.fw",
        "nodes/n1/100.fw, firewall/100.fw"
    })
    void aMisplacedFileIsReportedWithItsProperPath(String path, String proper) throws Exception {
        write(path, "[RULES]\nIN DROP\n");
        write(proper, "");
        assertThat(new Review(new Sources(tree, new OneNode(), null, null)).all())
                .singleElement()
                .asString()
                .startsWith(path)
                .endsWith("move it to " + proper);
    }

    @Test
    void protocolsAreKnownByNameAndAlias(@TempDir Path directory) throws Exception {
        var file = Files.writeString(directory.resolve("protocols"), "# 1\nospf\t89\tOSPFIGP # routing\n");
        assertThat(Machine.numbers(file)).isEqualTo(Map.of("ospf", 89, "ospfigp", 89));
    }

    private void write(String path, String text) {
        tree.texts().put(path, text);
    }

    private void awaitScript(String part) throws InterruptedException {
        while (!scripts.take().contains(part)) {
            // an earlier script
        }
    }

    private record OneNode() implements KnownNodes {
        @Override
        public Optional<String> clusterName() {
            return Optional.empty();
        }

        @Override
        public ClusterMembers members() {
            var links = new TreeMap<>(Map.of(0, new InetSocketAddress(InetAddress.getLoopbackAddress(), 5405)));
            return new ClusterMembers(0, List.of(new ClusterMembers.ResolvedNode(0, "n1", 1, links)));
        }
    }

    private final class RecordingKernel implements Kernel {
        @Override
        public void load(String script) {
            scripts.add(script);
        }

        @Override
        public Set<String> tables() {
            return Set.of();
        }

        @Override
        public boolean filtersBridges() {
            return true;
        }
    }
}
