package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;

class DiskVotersTest {
    private static final String DISK = "device {\nmodel: disk\nvotes: 1\ndisk {\nlabel: q\n}\n}";

    @Test
    void theNodesAndVotesOfAClusterWithADiskAreFixed() throws Exception {
        var inUse = cluster(DISK, 1, 1, 1, 1);
        for (var next : List.of(
                cluster(DISK, 1, 1, 1), cluster(DISK, 1, 1, 1, 1, 1), cluster(DISK, 3, 1, 1, 1), cluster("", 1, 1))) {
            assertThatThrownBy(() -> DiskVoters.checkUnchanged(inUse, next)).hasMessageContaining("pvecm qdisk remove");
        }
    }

    @Test
    void otherChangesAreAllowed() {
        assertThatCode(() -> {
                    DiskVoters.checkUnchanged(cluster(DISK, 1, 1), cluster("", 1, 1));
                    DiskVoters.checkUnchanged(cluster("", 1, 1), cluster("", 1, 1, 1));
                })
                .doesNotThrowAnyException();
    }

    private static ClusterConfig cluster(String quorum, int... votes) throws ConfigurationException {
        var nodelist = IntStream.rangeClosed(1, votes.length)
                .mapToObj(id -> "node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: 192.0.2.%1$d\nquorum_votes: %2$d\n}\n"
                        .formatted(id, votes[id - 1]))
                .collect(Collectors.joining());
        return ClusterConfig.parse(
                "totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\n" + nodelist
                        + "}\nquorum {\nprovider: corosync_votequorum\n" + quorum + "\n}\n",
                "c");
    }
}
