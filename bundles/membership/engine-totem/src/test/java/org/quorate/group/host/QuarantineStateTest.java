package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.ConfigurationException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;
import org.quorate.ring.RingStall;
import org.quorate.totem.quarantine.DeviceBacking;
import org.quorate.totem.quarantine.PacketLoss;

class QuarantineStateTest {
    private static final List<Integer> WITHOUT_N3 = List.of(1, 2);

    private static final String DEVICE = "device {\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: %s\n}\n}";

    private final QuarantineState state = new QuarantineState();

    @Test
    void theRemainingNodesNeedAMajorityOfTheVotes() throws ConfigurationException {
        configure("", "", 1, 1, 1);
        assertThat(state.hasQuorum(WITHOUT_N3, null)).isTrue();
        configure("", "", 1, 1, 2);
        assertThat(state.hasQuorum(WITHOUT_N3, null)).isFalse();
        configure("", "expected_votes: 5", 1, 1, 1);
        assertThat(state.hasQuorum(WITHOUT_N3, null)).isFalse();
    }

    @Test
    void theVotesOfADeviceAreNotReliedOn() throws ConfigurationException {
        configure("", "device {\nmodel: net\nnet {\nhost: 10.0.0.9\nalgorithm: lms\n}\n}", 1, 1, 1);
        assertThat(state.hasQuorum(WITHOUT_N3, null)).isFalse();
    }

    @Test
    void theTallyOfTheOperationalRingOverridesTheConfiguration() throws ConfigurationException {
        configure("", "", 1, 1, 1);
        var ring = new RingId(1, 8);
        state.quorumChanged(new QuorumStatus("", 1, ring, false, 3, 3, 1, 2, Set.of(), List.of()));

        assertThat(state.hasQuorum(WITHOUT_N3, ring)).isFalse();
        assertThat(state.hasQuorum(WITHOUT_N3, new RingId(1, 12))).isTrue();
    }

    @Test
    void aHalfIsBackedWhileTheDeviceVotesForItsRing() throws ConfigurationException {
        var ring = new RingId(1, 8);
        configure("", "", 1, 1);
        assertThat(state.deviceBacking(List.of(1), ring)).isEqualTo(DeviceBacking.NONE);
        configure("", DEVICE.formatted("ffsplit"), 1, 1);
        assertThat(state.deviceBacking(List.of(1), ring)).isEqualTo(DeviceBacking.UNCOUNTED);
        state.quorumChanged(tally(ring, 1, true));
        assertThat(state.deviceBacking(List.of(1), ring)).isEqualTo(DeviceBacking.VOTING);
        state.quorumChanged(tally(ring, 1, false));
        assertThat(state.deviceBacking(List.of(1), ring)).isEqualTo(DeviceBacking.MISSING);
        state.quorumChanged(tally(ring, 0, true));
        assertThat(state.deviceBacking(List.of(1), ring)).isEqualTo(DeviceBacking.MISSING);
        configure("quarantine: no", DEVICE.formatted("ffsplit"), 1, 1);
        assertThat(state.deviceBacking(List.of(1), ring)).isEqualTo(DeviceBacking.NONE);
    }

    @Test
    void aMinorityIsNotBackedEvenIfTheDeviceCouldMakeItQuorate() throws ConfigurationException {
        configure("", DEVICE.formatted("lms"), 1, 1, 1);
        assertThat(state.deviceBacking(List.of(1), RingId.NONE)).isEqualTo(DeviceBacking.NONE);
    }

    @Test
    void aStallNamesTheDirection() throws ConfigurationException {
        configure("", "", 1, 1);
        state.stalledBy(List.of(new PacketLoss(2, PacketLoss.Direction.OUTBOUND)));
        assertThat(state.stalls())
                .extracting(RingStall::problem)
                .containsExactly("the ring is stalled: large packets from n1 to n2 are lost");
    }

    private static QuorumStatus tally(RingId ring, int ownVotes, boolean cast) {
        var nodes = List.of(new QuorumStatus.Node(1, ownVotes, "n1", ""), new QuorumStatus.Node(2, 1, "n2", ""));
        var device = Optional.of(new QuorumStatus.Device(1, cast, Map.of()));
        return new QuorumStatus("", 1, ring, true, 3, 3, ownVotes + (cast ? 2 : 1), 2, Set.of(), nodes, device);
    }

    @Test
    void theOperatorCanDisableEvictions() throws ConfigurationException {
        configure("quarantine: no", "", 1, 1, 1);
        assertThat(state.hasQuorum(WITHOUT_N3, null)).isFalse();
    }

    private void configure(String totem, String quorum, int... votes) throws ConfigurationException {
        var nodelist = new StringBuilder();
        var nodes = new ArrayList<ResolvedNode>();
        for (int id = 1; id <= votes.length; id++) {
            nodelist.append("node {\nring0_addr: 10.0.0.%1$d\nnodeid: %1$d\nquorum_votes: %2$d\n}\n"
                    .formatted(id, votes[id - 1]));
            nodes.add(new ResolvedNode(id, "n" + id, votes[id - 1], new TreeMap<>()));
        }
        var text =
                "totem {\nversion: 2\ncluster_name: c\n%s\n}\nnodelist {\n%s}\nquorum {\nprovider: corosync_votequorum\n%s\n}\n"
                        .formatted(totem, nodelist, quorum);
        state.use(QuarantineRules.of(ClusterConfig.parse(text, "corosync.conf"), new ClusterMembers(1, nodes)));
    }
}
