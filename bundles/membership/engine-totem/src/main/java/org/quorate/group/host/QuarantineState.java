package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.QuarantinedNode;
import org.quorate.ring.RingId;
import org.quorate.ring.RingStall;
import org.quorate.totem.quarantine.DeviceBacking;
import org.quorate.totem.quarantine.PacketLoss;
import org.quorate.totem.quarantine.Quarantined;

/** Answers the quarantine core's questions about quorum, and logs and publishes its decisions. Thread safe. */
final class QuarantineState implements QuorumListener {
    private static final System.Logger LOG = System.getLogger(QuarantineState.class.getName());

    private volatile QuarantineRules rules = QuarantineRules.DISABLED;
    private volatile @Nullable QuorumStatus tally;
    private volatile boolean barredFromDevice;
    private volatile List<RingStall> stalls = List.of();
    private volatile List<QuarantinedNode> nodes = List.of();

    void use(QuarantineRules next) {
        rules = next;
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        tally = status;
    }

    /**
     * Returns whether some nodes would be quorate. The tally can refute the configuration, for example while a member may not vote.
     *
     * @param operational the operational ring, or null while one is being formed
     */
    boolean hasQuorum(Collection<Integer> remaining, @Nullable RingId operational) {
        var status = tally;
        return rules.allowsRingOf(remaining)
                && (status == null || status.quorate() || !status.ring().equals(operational));
    }

    /** Returns whether the quorum device would make some members of the installed ring quorate. */
    DeviceBacking deviceBacking(Collection<Integer> remaining, RingId installed) {
        if (!rules.allowsRingWithDevice(remaining)) {
            return DeviceBacking.NONE;
        }
        var status = tally;
        if (status == null || !status.ring().equals(installed)) {
            return DeviceBacking.UNCOUNTED;
        }
        int nodeVotes = status.nodes().stream()
                .filter(node -> remaining.contains(node.nodeId()))
                .mapToInt(QuorumStatus.Node::votes)
                .sum();
        return status.device()
                        .filter(device ->
                                device.cast() && status.quorate() && nodeVotes + device.votes() >= status.quorum())
                        .isPresent()
                ? DeviceBacking.VOTING
                : DeviceBacking.MISSING;
    }

    boolean isBarredFromDevice() {
        return barredFromDevice;
    }

    List<RingStall> stalls() {
        return stalls;
    }

    /** Called on the ring thread. */
    void stalledBy(List<PacketLoss> losses) {
        var before = stalls;
        stalls = losses.stream().map(this::describe).toList();
        stalls.stream()
                .filter(stall -> !before.contains(stall))
                .forEach(stall -> LOG.log(Level.WARNING, "ring: {0}; {1}", stall.problem(), stall.remedy()));
    }

    private RingStall describe(PacketLoss loss) {
        var own = rules.name(rules.self());
        var other = rules.name(loss.member());
        var path = switch (loss.direction()) {
            case OUTBOUND -> "from " + own + " to " + other;
            case INBOUND -> "from " + other + " to " + own;
            case UNKNOWN -> "between " + own + " and " + other;
        };
        return new RingStall(
                "the ring is stalled: large packets " + path + " are lost",
                "check the MTU of the interfaces and switch ports of both nodes");
    }

    List<QuarantinedNode> nodes() {
        return nodes;
    }

    /** Called on the ring thread. */
    void changed(List<Quarantined> quarantined) {
        barredFromDevice = quarantined.stream().anyMatch(what -> what.barsFromDevice(rules.self()));
        var before = nodes;
        nodes = quarantined.stream().map(this::describe).toList();
        for (var node : nodes) {
            if (before.stream().noneMatch(old -> old.problem().equals(node.problem()))) {
                LOG.log(Level.WARNING, "ring: {0}; {1}", node.problem(), node.remedy());
            }
        }
        for (var old : before) {
            if (nodes.stream().noneMatch(node -> node.nodeId() == old.nodeId())) {
                LOG.log(Level.INFO, "ring: the quarantine of {0} has ended", old.name());
            }
        }
    }

    private QuarantinedNode describe(Quarantined what) {
        var name = rules.name(what.node());
        var remedy = switch (what.cause()) {
            case LARGE_PACKETS -> "check the MTU of its interfaces and switch ports";
            case SLOW -> "check the bandwidth and packet loss of its links, and its load";
            case UNSTABLE -> "check its log, its load and its links";
            case DISK -> "check the disk of its state directory";
        };
        var readmission = what.probationSeconds() == 0
                ? "it returns when the disk has answered"
                : "it is readmitted when it has kept up for " + what.probationSeconds() + " s";
        return new QuarantinedNode(
                what.node(),
                name,
                what.cause().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                Duration.ofSeconds(what.probationSeconds()),
                name + " is quarantined: " + what.cause().description(),
                remedy + "; " + readmission);
    }
}
