package org.quorate.quorum;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.ring.RingId;

/**
 * Holds the vote tally of one ring.
 *
 * @param provider the quorum provider: {@code corosync_votequorum} or {@link #NO_PROVIDER}
 * @param localNodeId id of this node
 * @param ring the ring to which the tally applies
 * @param quorate whether this partition is quorate
 * @param expectedVotes expected votes according to the local configuration
 * @param highestExpected the highest expected votes of any member
 * @param totalVotes votes present, including those of the QDevice
 * @param quorum votes required for quorum
 * @param flags in the order in which {@code corosync-quorumtool} prints them
 * @param nodes the members, in ascending order
 * @param device the QDevice, if any member has one
 */
public record QuorumStatus(
        String provider,
        int localNodeId,
        RingId ring,
        boolean quorate,
        int expectedVotes,
        int highestExpected,
        int totalVotes,
        int quorum,
        Set<Flag> flags,
        List<Node> nodes,
        Optional<Device> device) {

    /** The provider name when {@code quorum.provider} is not set. No votes are counted and every ring is quorate. */
    public static final String NO_PROVIDER = "none";

    /** Creates a tally without a QDevice. */
    public QuorumStatus(
            String provider,
            int localNodeId,
            RingId ring,
            boolean quorate,
            int expectedVotes,
            int highestExpected,
            int totalVotes,
            int quorum,
            Set<Flag> flags,
            List<Node> nodes) {
        this(
                provider,
                localNodeId,
                ring,
                quorate,
                expectedVotes,
                highestExpected,
                totalVotes,
                quorum,
                flags,
                nodes,
                Optional.empty());
    }

    /**
     * Describes the QDevice, which votes on behalf of a server outside the cluster.
     *
     * @param votes the number of votes of the device
     * @param cast whether those votes count in this partition
     * @param seen the flags of each member that has the device, as {@code corosync-quorumtool} prints them: whether the
     *     device is alive ({@code A}, {@code NA}), whether it votes for the member ({@code V}, {@code NV}), and whether
     *     that vote alone makes the member quorate ({@code MW}, {@code NMW})
     */
    public record Device(int votes, boolean cast, Map<Integer, String> seen) {
        /** Copies the map. */
        public Device {
            seen = Map.copyOf(seen);
        }
    }

    /** Describes a member and its votes. */
    public record Node(int nodeId, int votes, String name, String address) {}

    /** Names a state or option that affects the tally. The labels are those of {@code corosync-quorumtool}. */
    public enum Flag {
        /** {@code two_node} is in effect. */
        TWO_NODE("2Node"),
        /** The partition is quorate. */
        QUORATE("Quorate"),
        /** {@code wait_for_all} is in effect. */
        WAIT_FOR_ALL("WaitForAll"),
        /** {@code last_man_standing} is in effect. */
        LAST_MAN_STANDING("LastManStanding"),
        /** {@code auto_tie_breaker} is in effect. */
        AUTO_TIE_BREAKER("AutoTieBreaker"),
        /** {@code allow_downscale} is in effect. */
        ALLOW_DOWNSCALE("AllowDownscale"),
        /** A QDevice is registered. */
        QDEVICE("Qdevice");

        private final String label;

        Flag(String label) {
            this.label = label;
        }

        /** Returns the label that {@code corosync-quorumtool} prints. */
        public String label() {
            return label;
        }
    }
}
