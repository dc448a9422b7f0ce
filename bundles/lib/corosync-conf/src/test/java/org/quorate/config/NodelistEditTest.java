package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodelistEditTest {
    private static final String FILE = """
            # ours
            totem {
              version: 2
              cluster_name: grow
              # raise it
              config_version: 7
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                quorum_votes: 1
                ring0_addr: 192.0.2.1
              }
              node {
                name: n3
                nodeid: 3
                quorum_votes: 1
                ring0_addr: 192.0.2.3
              }
            }
            quorum {
              provider: corosync_votequorum
            }
            """;

    private static CorosyncConf file() throws ConfigurationException {
        return CorosyncConf.parse(FILE, "corosync.conf");
    }

    private static NodeEntry node(int id, String name, String address) {
        return new NodeEntry(id, name, 1, new TreeMap<>(Map.of(0, address)), 0);
    }

    @Test
    void aNodeThatIsToComeHasTheLowestFreeIdAndNoVoteYet() throws ConfigurationException {
        var next = NodelistEdit.with(file(), node(0, "n2", "192.0.2.2"));
        var read = ClusterConfig.of(next);
        assertThat(read.configVersion()).isEqualTo(8);
        assertThat(read.nodes().getLast().nodeId()).isEqualTo(2);
        assertThat(read.nodes().getLast().votes()).isZero();
        assertThat(read.warnings()).isEmpty();
        assertThat(NodelistEdit.waiting(next)).isEqualTo(Map.of("n2", 1));
        assertThat(next.text()).startsWith("# ours\n").contains("# raise it");
    }

    @Test
    void whenItHasComeItGetsItsVotes() throws ConfigurationException {
        var next = NodelistEdit.admit(NodelistEdit.with(file(), node(0, "n2", "192.0.2.2")), "n2");
        assertThat(ClusterConfig.of(next).nodes()).extracting(NodeEntry::votes).containsExactly(1, 1, 1);
        assertThat(ClusterConfig.of(next).configVersion()).isEqualTo(9);
        assertThat(NodelistEdit.waiting(next)).isEmpty();
        assertThat(NodelistEdit.admit(next, "n2")).isSameAs(next);
    }

    @Test
    void whoJoinsHasAnEndUntilItHasComeOrSaysThatItWill() throws ConfigurationException {
        var end = Instant.ofEpochSecond(1_800_000_000);
        var invited = NodelistEdit.with(file(), node(0, "n2", "192.0.2.2"), end);
        assertThat(ClusterConfig.of(invited).warnings()).isEmpty();
        assertThat(NodelistEdit.ends(invited)).isEqualTo(Map.of("n2", end));
        var expected = NodelistEdit.withoutEnd(invited, "n2");
        assertThat(NodelistEdit.ends(expected)).isEmpty();
        assertThat(NodelistEdit.waiting(expected)).isEqualTo(Map.of("n2", 1));
        assertThat(NodelistEdit.withoutEnd(expected, "n2")).isSameAs(expected);
        assertThat(NodelistEdit.admit(invited, "n2").text()).doesNotContain("come");
        assertThatThrownBy(() -> NodelistEdit.withoutEnd(file(), "n2")).hasMessageContaining("is no longer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "..", "n 2", "n2\n}", "-n", ""})
    void aMachineThatCannotBeCalledSoIsRefused(String name) {
        assertThatThrownBy(() -> NodelistEdit.with(file(), node(0, name, "192.0.2.2")))
                .hasMessageContaining("letters, digits");
    }

    @Test
    void aNodeThatIsThereAlreadyIsRefusedWithItsLine() throws ConfigurationException {
        var next = NodelistEdit.with(file(), node(3, "n1", "192.0.2.3"));
        assertThatThrownBy(() -> ClusterConfig.of(next))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("nodeid")
                .hasMessageContaining("is the name of the node in line 9, too")
                .hasMessageContaining("is an address of the node in line 15, too");
    }

    @Test
    void whoGoesIsNotInTheFileAnyMore() throws ConfigurationException {
        var next = NodelistEdit.without(file(), "n3");
        assertThat(ClusterConfig.of(next).nodes()).extracting(NodeEntry::name).containsExactly("n1");
        assertThat(ClusterConfig.of(next).configVersion()).isEqualTo(8);
        assertThatThrownBy(() -> NodelistEdit.without(next, "n1")).hasMessageContaining("is the only node");
        assertThatThrownBy(() -> NodelistEdit.without(next, "n9"))
                .hasMessage(
                        "corosync.conf: nodelist.node.name: found \"n9\", is not a node of this cluster; its nodes are n1");
    }
}
