package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

class RemainingClusterTest {
    @Test
    void oneOfTwoOrThreeRunningNodesMayLeave() throws Exception {
        assertThat(withoutFirst(2, "", 1, 1).obstacles()).isEmpty();
        assertThat(withoutFirst(2, "", 1, 1).expectedVotes()).isOne();
        assertThat(withoutFirst(3, "", 1, 1, 1).obstacles()).isEmpty();
    }

    @Test
    void anAbsentNodeIsAnObstacleOnlyIfTheRestNeedsItsVote() throws Exception {
        assertThat(withoutFirst(3, "", 1, 1).obstacles())
                .singleElement()
                .asString()
                .contains("1 of the 2 votes", "start n3");
        assertThat(withoutFirst(4, "", 1, 1, 1).obstacles()).isEmpty();
    }

    @Test
    void aMemberThatAbstainsDoesNotCount() throws Exception {
        assertThat(withoutFirst(3, "", 1, 1, 0).obstacles()).hasSize(1);
    }

    @Test
    void fixedExpectedVotesAreNotLowered() throws Exception {
        assertThat(withoutFirst(2, "expected_votes: 2", 1, 1).obstacles())
                .singleElement()
                .asString()
                .contains("expected_votes");
    }

    @Test
    void aQuorumDeviceMustBeRemovedFirst() throws Exception {
        var device = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 127.0.0.9\n}\n}";
        assertThat(withoutFirst(2, device, 1, 1).obstacles())
                .singleElement()
                .asString()
                .contains("pvecm qdevice remove");
    }

    /** @param votes of the members n1, n2 and so on; the other nodes are absent */
    private static RemainingCluster withoutFirst(int nodes, String quorum, int... votes) throws ConfigurationException {
        var nodelist = IntStream.rangeClosed(1, nodes)
                .mapToObj("node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: 127.0.0.%1$d\n}\n"::formatted)
                .collect(Collectors.joining());
        var text = "totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\n" + nodelist
                + "}\nquorum {\nprovider: corosync_votequorum\n" + quorum + "\n}\n";
        var members = IntStream.rangeClosed(1, votes.length)
                .mapToObj(id -> new QuorumStatus.Node(id, votes[id - 1], "n" + id, ""))
                .toList();
        var status = new QuorumStatus("", 1, RingId.NONE, true, nodes, nodes, votes.length, 2, Set.of(), members);
        return new RemainingCluster(ClusterConfig.parse(text, "c"), status, "n1");
    }
}
