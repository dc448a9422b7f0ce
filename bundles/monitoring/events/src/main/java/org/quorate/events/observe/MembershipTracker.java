package org.quorate.events.observe;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

/** Derives membership and quorum events from vote tallies. Not thread safe. */
public final class MembershipTracker {
    private final Recording log;
    private final IntFunction<String> names;
    private final Set<Integer> leaving = new HashSet<>();
    private RingId ring = RingId.NONE;
    private List<Integer> members = List.of();
    private boolean quorate;
    private @Nullable Long lostNanos;

    /** Creates a tracker for a node that has no ring yet. */
    public MembershipTracker(Recording log, IntFunction<String> names) {
        this.log = log;
        this.names = names;
    }

    /** Notes that a node has announced its stop. */
    public void announced(int nodeId) {
        if (members.contains(nodeId)) {
            leaving.add(nodeId);
        }
    }

    /** Returns whether a node has announced its stop and has not joined since. */
    public boolean hasAnnounced(int nodeId) {
        return leaving.contains(nodeId);
    }

    /** Takes a tally as the starting point, without recording anything. */
    public void assume(QuorumStatus status) {
        ring = status.ring();
        members = status.nodes().stream().map(QuorumStatus.Node::nodeId).toList();
        quorate = status.quorate();
    }

    /** Records what has changed since the previous tally. */
    public void observe(QuorumStatus status, long nanos) {
        var change = new Change("", "");
        if (!status.ring().equals(ring) && !status.ring().equals(RingId.NONE)) {
            change = newRing(status);
        }
        if (status.quorate() == quorate) {
            return;
        }
        quorate = status.quorate();
        var votes = status.totalVotes() + " of " + status.highestExpected() + " votes, " + status.quorum() + " needed";
        var what = (quorate
                        ? Occurrence.of(EventTypes.QUORUM_GAINED, Severity.INFO, "quorate: " + votes)
                                .withCause(change.arrival())
                        : Occurrence.of(EventTypes.QUORUM_LOST, Severity.ERROR, "not quorate: " + votes)
                                .withCause(change.departure()))
                .with("votes", status.totalVotes())
                .with("needed", status.quorum());
        log.record(
                quorate && lostNanos != null ? what.with(EventTypes.DURATION, (nanos - lostNanos) / 1_000_000) : what);
        lostNanos = nanos;
    }

    /** The events that explain more votes and fewer votes; empty if there are none. */
    private record Change(String arrival, String departure) {}

    private Change newRing(QuorumStatus status) {
        var before = members;
        long lastView = ring.sequence();
        ring = status.ring();
        members = status.nodes().stream().map(QuorumStatus.Node::nodeId).toList();
        var joined = members.stream()
                .filter(id -> !before.contains(id) && id != status.localNodeId())
                .toList();
        var gone = before.stream().filter(id -> !members.contains(id)).toList();
        var memberNames = members.stream().map(names::apply).toList();
        log.record(Occurrence.of(
                        EventTypes.MEMBERSHIP_CHANGED,
                        Severity.INFO,
                        "ring " + ring + ": " + String.join(", ", memberNames))
                .with("ring", ring.toString())
                .with("members", String.join(",", memberNames))
                .with("joined", joined.size())
                .with("left", gone.size()));
        var departure = "";
        for (int id : gone) {
            var peer = names.apply(id);
            var what = leaving.contains(id)
                    ? Occurrence.of(EventTypes.MEMBER_LEFT, Severity.INFO, peer + " stopped and left the ring")
                    : Occurrence.of(EventTypes.MEMBER_LOST, Severity.WARNING, peer + " dropped out of the ring")
                            .with("last_view", lastView);
            departure = log.record(what.with("peer", peer)).id();
        }
        var arrival = "";
        for (int id : joined) {
            leaving.remove(id);
            var peer = names.apply(id);
            arrival = log.record(Occurrence.of(EventTypes.MEMBER_JOINED, Severity.INFO, peer + " joined the ring")
                            .with("peer", peer))
                    .id();
        }
        return new Change(arrival, departure);
    }
}
