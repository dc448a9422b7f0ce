package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.config.catchup.Removal;

class FormerNamesTest {
    private final CorosyncConf first = CorosyncConf.parse("""
            totem {
              version: 2
              cluster_name: test
              config_version: 1
            }
            nodelist {
              node {
                name: a
                nodeid: 1
                ring0_addr: 127.0.0.1
              }
              node {
                name: b.example.com
                nodeid: 2
                ring0_addr: b.example.com
              }
            }
            """, "corosync.conf");

    FormerNamesTest() throws ConfigurationException {}

    private static CorosyncConf rename(CorosyncConf file, String oldName, String newName) {
        return NodelistEdit.next(FormerNames.rename(file, oldName, newName, Map.of(0, "127.0.0.2")));
    }

    @Test
    void aFormerNameIsFreeOnlyWhileAllNodesAreOnline() {
        var names = new FormerNames(Map.of("n2", "x"));
        assertThat(names.obstacleToReuse("n2", List.of("n3"))).get().asString().contains("former name of x", "n3");
        assertThat(names.obstacleToReuse("n2", List.of())).isEmpty();
        assertThat(names.obstacleToReuse("n4", List.of("n3"))).isEmpty();
    }

    @Test
    void aNodeThatMissedTwoRenamesFindsItselfAndIsNotRemoved() throws ConfigurationException {
        var third = ClusterConfig.of(rename(rename(first, "b", "c"), "c", "d"));
        assertThat(third.warnings()).noneMatch(warning -> warning.contains("former_names"));
        assertThat(third.document().text())
                .contains("name: d.example.com", "former_names: b,c", "ring0_addr: 127.0.0.2");
        var members = ClusterMembers.resolve(
                third,
                Optional.of("b.example.com"),
                name -> List.of(InetAddress.ofLiteral(name)),
                LocalAddresses.system());
        assertThat(members.localNodeId()).isEqualTo(2);
        assertThat(Removal.removes(ClusterConfig.of(first), third, "b.example.com"))
                .isFalse();
    }

    @Test
    void aNameThatIsTakenAgainIsNoLongerAFormerOne() throws ConfigurationException {
        var second = rename(first, "b", "c");
        assertThat(FormerNames.of(rename(second, "c", "b")).currentNames()).isEqualTo(Map.of("c", "b"));
        assertThat(FormerNames.of(rename(rename(second, "a", "b"), "b", "e")).currentNames())
                .isEqualTo(Map.of("a", "e", "b", "e"));
        var joined = NodelistEdit.with(second, new NodeEntry(3, "b", 1, new TreeMap<>(Map.of(0, "127.0.0.3")), 0));
        assertThat(FormerNames.of(NodelistEdit.without(joined, "b"))).isEqualTo(FormerNames.NONE);
    }
}
