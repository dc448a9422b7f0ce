package org.quorate.clusterfs.replica;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.clusterfs.merge.Attendance;
import org.quorate.clusterfs.replica.RingVotes.Device;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.Frame.Stored.Kind;

/**
 * Decides whether an absent node may have a newer copy. A majority knows that none has. A smaller partition knows it only as the last
 * survivor, and stores that with its copy. See {@code docs/design/current-copy.md}.
 */
final class Survivorship {
    private final ReplicaState state;
    private final Divergence divergence;
    private final Durability durability;
    private final Identity identity;

    /** The nodes that this process has met or seen fenced. They cannot have taken over since, because they would have had to fence it. */
    private final Set<Integer> witnessed = new HashSet<>();

    /** The same for the members of the last round. It is not adopted, because this node may have been fenced before it met them. */
    private final Map<Member, Set<Integer>> witnessedByMembers = new HashMap<>();

    /** The nodes that were fenced while this partition has been quorate. */
    private final Set<Integer> fenced = new HashSet<>();

    private boolean withOlderMember;

    /** The nodes that a round has shown with changes which this copy lacks. They are stored when the replica is synchronized again. */
    private final Set<Integer> unmerged = new HashSet<>();

    /** Whether the copy was current at the last roll call, and the quorum device has voted for no other partition since. */
    private boolean inOffice;

    private RollCall rollCall = RollCall.NONE;
    private final Set<Member> answered = new HashSet<>();

    private enum RollCall {
        NONE,
        SENT,
        DELIVERED
    }

    Survivorship(ReplicaState state, Divergence divergence, Durability durability, Identity identity) {
        this.state = state;
        this.divergence = divergence;
        this.durability = durability;
        this.identity = identity;
    }

    /** Notes that this node is outside the group, where it cannot see what the others do. */
    void withdrawn() {
        inOffice = false;
        membersChanged();
        fenced.clear();
    }

    void membersChanged() {
        rollCall = RollCall.NONE;
    }

    Set<Integer> witnessed() {
        return witnessed;
    }

    /** Takes in what a round has shown about its members and the absent nodes. */
    void met(StateRound round, Verdict verdict) {
        // Older members cannot say whether they have just started, and do not wait for unseen nodes themselves.
        withOlderMember = !round.olderMembers().isEmpty();
        for (var loser : verdict.unmerged()) {
            unmerged.add(loser.nodeId());
            var ancestry = Objects.requireNonNull(verdict.ancestries().get(loser));
            ancestry.provenance().attendance().unmerged().stream()
                    .filter(node -> !verdict.provenance().attendance().fenced().contains(node))
                    .forEach(unmerged::add);
        }
        if (verdict.provenance().fork() != 0 && !verdict.synced().contains(state.self)) {
            verdict.synced().forEach(winner -> unmerged.add(winner.nodeId())); // until this node has adopted their copy
        }
        witnessedByMembers.clear();
        for (var member : verdict.ancestries().entrySet()) {
            var evidence = member.getValue().evidence();
            withOlderMember |= evidence == null;
            witnessedByMembers.put(member.getKey(), evidence == null ? Set.of() : evidence.witnessed());
        }
    }

    /** Notes that the winning copy has replaced this node's. */
    void adopted(Verdict verdict) {
        verdict.synced().forEach(winner -> unmerged.remove(winner.nodeId()));
    }

    /** Takes in a change that may be a fencing record. */
    void applied(Applied applied, Effects effects) {
        for (var entry : applied.put()) {
            if (entry.path().startsWith(Divergence.FENCE_RECORDS) && entry.size() > 0) {
                identity.switchedOff(entry).stream()
                        .filter(node -> !members().contains(node))
                        .forEach(node -> {
                            fenced.add(node);
                            witnessed.add(node);
                            divergence.record(attendance().withFenced(node), effects);
                        });
            }
        }
    }

    /** Takes in a report in the group's order. */
    void reported(Member sender, Frame.Stored report) {
        if (report.kind() == Kind.REPLY || !report.epoch().equals(state.epoch)) {
            return;
        }
        if (rollCall == RollCall.SENT && sender.equals(state.self) && report.kind() == Kind.ROLL_CALL) {
            rollCall = RollCall.DELIVERED;
            answered.clear();
        }
        if (rollCall == RollCall.DELIVERED) {
            answered.add(sender);
        }
    }

    /** Follows the members and the votes. Call it after each event that is more than a change. */
    void update(Effects effects) {
        var votes = state.votes;
        var members = members();
        if (votes.device() == Device.OTHER || (votes.device() == Device.FOR && !votes.isExclusive(members))) {
            inOffice = false;
            rollCall = RollCall.NONE;
        }
        if (!votes.quorate()) {
            fenced.clear(); // a node that was off may have returned and taken the quorum
        }
        if (!state.isSynced()) {
            return;
        }
        witnessed.addAll(withOlderMember ? votes.configured().keySet() : members);
        fenced.removeAll(members);
        var absent = votes.others(members);
        var next = withMerges(attendance().attendedBy(members));
        boolean current = isCurrent(members, absent);
        // While a node that has left the group is in the tally, that may be the tally of the previous ring.
        if (current
                && !votes.isIndispensable(members)
                && Collections.disjoint(absent, votes.cast().keySet())) {
            assert !inOffice || votes.device() != Device.OTHER : "a node is in office only while it reaches the device";
            next = next.withBehind(absent);
        }
        divergence.record(next, effects);
        assert Collections.disjoint(attendance().behind(), members) : "a member is never recorded as behind";
        if (current
                && !inOffice
                && votes.device() != Device.OTHER
                && !votes.configured().isEmpty()) {
            callRoll(effects);
        }
    }

    /**
     * Records which nodes have changes to replay. Safe: a node is removed only by its own report, which follows its last replayed change,
     * or by fencing. A node that leaves in the middle of its merge therefore counts as ahead, also for a majority and after a restart.
     */
    private Attendance withMerges(Attendance last) {
        var next = last.withUnmerged(unmerged);
        unmerged.clear();
        for (var member : state.members) {
            boolean merging = member.equals(state.self)
                    ? !divergence.lineage().merges().isEmpty()
                    : durability.mayBeMerging(member, next.unmerged().contains(member.nodeId()));
            next = merging ? next.withUnmerged(Set.of(member.nodeId())) : next.withMerged(Set.of(member.nodeId()));
        }
        return next;
    }

    /**
     * Takes office when every member has reported after this node's call. Safe: a member reports only after it has stored that no member is
     * behind, so no half can later rely on an older record. A report that follows the call also shows that the member had not left by then.
     */
    private void callRoll(Effects effects) {
        if (rollCall == RollCall.NONE && durability.callRoll(effects)) {
            rollCall = RollCall.SENT;
        }
        inOffice = state.members.size() == 1 || (rollCall == RollCall.DELIVERED && answered.containsAll(state.members));
    }

    private boolean isCurrent(Set<Integer> members, Set<Integer> absent) {
        var votes = state.votes;
        // Until a version has been raised, the other members of the ring may run corosync alone.
        var present = Tree.ring(state.tree.version()) == 0 && !votes.cast().isEmpty()
                ? votes.cast().keySet()
                : members;
        return votes.isIndispensable(present)
                // Safe: unless they are a majority, the nodes that are behind must meet or fence one of these.
                || (attendance().behind().containsAll(absent) && !votes.isIndispensable(absent))
                // Safe: the device gives its vote to another partition only after it has rejected or lost this one.
                || (inOffice && votes.isExclusive(members))
                || fenced.containsAll(absent);
    }

    /** Returns the other nodes that are not members, or still have changes to replay, by id. The replica must be synchronized. */
    List<Absence> absences() {
        var members = members();
        var absent = state.votes.others(members);
        boolean current = isCurrent(members, absent);
        var merging = state.others().stream()
                .filter(member -> attendance().unmerged().contains(member.nodeId()))
                .map(member -> new Absence(member.nodeId(), true, false, false));
        var missing = absent.stream()
                .filter(id -> id != state.self.nodeId())
                .map(id -> new Absence(
                        id,
                        attendance().unmerged().contains(id) || (!current && !fenced.contains(id)),
                        !isSeen(id),
                        attendance().fenced().contains(id)));
        return Stream.concat(merging, missing)
                .sorted(Comparator.comparing(Absence::nodeId, Integer::compareUnsigned))
                .toList();
    }

    private boolean isSeen(int node) {
        return witnessed.contains(node)
                || state.members.stream()
                        .anyMatch(member -> witnessedByMembers
                                .getOrDefault(member, Set.of())
                                .contains(node));
    }

    private Set<Integer> members() {
        return state.members.stream().map(Member::nodeId).collect(Collectors.toSet());
    }

    private Attendance attendance() {
        return divergence.lineage().provenance().attendance();
    }
}
