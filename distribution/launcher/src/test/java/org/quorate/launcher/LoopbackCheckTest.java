package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;

class LoopbackCheckTest {
    private static List<String> warnings(String... addresses) {
        var nodes = new ArrayList<ResolvedNode>();
        for (var address : addresses) {
            int id = nodes.size() + 1;
            var link = new InetSocketAddress(InetAddress.ofLiteral(address), 5405);
            nodes.add(new ResolvedNode(id, "n" + id, 1, new TreeMap<>(Map.of(0, link))));
        }
        return LoopbackCheck.warnings(new ClusterMembers(1, nodes));
    }

    @Test
    void theNodeWithALoopbackAddressIsNamed() {
        assertThat(warnings("127.0.1.1", "10.0.0.2", "10.0.0.3"))
                .singleElement()
                .asString()
                .contains("ring0_addr of this node (n1)", "127.0.1.1", "/etc/hosts");
        assertThat(warnings("10.0.0.1", "127.0.0.1")).singleElement().asString().contains("ring0_addr of n2");
    }

    @Test
    void addressesOfOneKindGetNoWarning() {
        assertThat(warnings("127.0.0.1", "127.0.0.2")).isEmpty();
        assertThat(warnings("10.0.0.1", "10.0.0.2")).isEmpty();
    }
}
