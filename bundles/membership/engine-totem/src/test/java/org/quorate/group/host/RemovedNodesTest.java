package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

/** Node 2 of version 7, in which there are nodes 1 and 2. */
class RemovedNodesTest {
    private static final InetAddress ADDRESS = InetAddress.ofLiteral("10.0.0.4");
    private static final long DOUBT = RemovedNodes.DOUBT.toNanos();

    private final List<String> ends = new ArrayList<>();
    private final RemovedNodes nodes = with(ends);

    static RemovedNodes with(List<String> ends) {
        var members = new ClusterMembers(
                2,
                List.of(new ResolvedNode(1, "n1", 1, new TreeMap<>()), new ResolvedNode(2, "n2", 1, new TreeMap<>())));
        var configuration = (ActiveConfiguration) Proxy.newProxyInstance(
                ActiveConfiguration.class.getClassLoader(),
                new Class<?>[] {ActiveConfiguration.class},
                (_, method, _) -> method.getName().equals("members")
                        ? members
                        : ClusterConfig.parse(
                                "totem {\n  version: 2\n  config_version: 7\n}\nnodelist {\n  node {\n    ring0_addr: 10.0.0.1\n"
                                        + "    nodeid: 1\n  }\n}\n",
                                "c"));
        return new RemovedNodes(configuration, (message, exitCode) -> ends.add(exitCode + " " + message));
    }

    private void count(boolean quorate) {
        nodes.quorumChanged(new QuorumStatus("", 2, RingId.NONE, quorate, 0, 0, 0, 0, Set.of(), List.of()));
    }

    @Test
    void aNodeThatIsToldSoForAWhileEnds() {
        nodes.isStrangerTo(1, 9, 0);
        nodes.isStrangerTo(1, 9, DOUBT - 1);
        assertThat(ends).isEmpty();
        nodes.isStrangerTo(1, 9, DOUBT);
        assertThat(ends)
                .singleElement()
                .asString()
                .startsWith(
                        "2 node n2 was removed from the cluster: corosync.conf of node 1 has not listed it since version 9;");
    }

    @Test
    void aNodeThatIsQuorateOrHasALaterFileGoesOn() {
        count(true);
        tellForLong(9);
        count(false);
        tellForLong(7);
        assertThat(ends).isEmpty();
        tellForLong(8);
        assertThat(ends).hasSize(1);
    }

    private void tellForLong(long version) {
        nodes.isStrangerTo(1, version, 0);
        nodes.isStrangerTo(1, version, DOUBT);
    }

    @Test
    void onlyAQuorateMemberTellsANodeAndOnlyWhoIsNotListed() {
        assertThat(nodes.heard(4, ADDRESS, 0)).isEmpty();
        count(true);
        assertThat(nodes.heard(4, ADDRESS, 0)).hasValue(7);
        assertThat(nodes.heard(1, ADDRESS, 0)).isEmpty();
    }
}
