package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.clusterfs.merge.Cluster;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Trees;

class ForeignCopyTest {
    /** Nodes are given as NAME=ID. */
    private static String configuration(String cluster, String nodes) {
        var text = new StringBuilder("totem {\nversion: 2\ncluster_name: " + cluster + "\n}\nnodelist {\n");
        for (var node : nodes.split(" ")) {
            var parts = node.split("=");
            text.append("node {\nname: %s\nnodeid: %s\nring0_addr: 127.0.0.%2$s\n}\n".formatted(parts[0], parts[1]));
        }
        return text.append("}\n").toString();
    }

    @ParameterizedTest
    @CsvSource({
        "other, n3=3, true",
        "mine, n3=1, true",
        "other, x1=1 n3=2, true",
        "mine, n3=3, false",
        "mine, n1=1 n2=2, false",
        "typo, n1=1 n2=2 n3=3, false",
        "other, x1=1, true",
        "other, n1=1 n3=2, true",
        "mine, n3=invalid, false"
    })
    void anEarlierStateOfThisClusterIsNotForeign(String cluster, String nodes, boolean foreign) {
        var active = new Cluster("mine", Map.of("n1", 1, "n2", 2, "n3", 3));
        var tree = Trees.after(
                new Change.Create("corosync.conf"),
                new Change.Write("corosync.conf", 0, TestNode.bytes(configuration(cluster, nodes))));
        assertThat(new ConfiguredIdentity(() -> null).declaredIn(tree) instanceof Cluster declared
                        && declared.isForeignTo(active, "n3"))
                .isEqualTo(foreign);
    }
}
