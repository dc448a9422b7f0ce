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
import org.quorate.totem.quarantine.Quarantined;

/** Answers the quarantine core's questions about quorum, and logs and publishes its decisions. Thread safe. */
final class QuarantineState implements QuorumListener {
    private static final System.Logger LOG = System.getLogger(QuarantineState.class.getName());

    private volatile QuarantineRules rules = QuarantineRules.DISABLED;
    private volatile @Nullable RingId inquorateRing;
    private volatile List<QuarantinedNode> nodes = List.of();

    void use(QuarantineRules next) {
        rules = next;
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        inquorateRing = status.quorate() ? null : status.ring();
    }

    /**
     * Returns whether some nodes would be quorate. The tally can refute the configuration, for example while a member may not vote.
     *
     * @param operational the operational ring, or null while one is being formed
     */
    boolean hasQuorum(Collection<Integer> remaining, @Nullable RingId operational) {
        return rules.allowsRingOf(remaining) && (operational == null || !operational.equals(inquorateRing));
    }

    List<QuarantinedNode> nodes() {
        return nodes;
    }

    /** Called on the ring thread. */
    void changed(List<Quarantined> quarantined) {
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
