package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.Frame.Stored.Kind;

/**
 * Tracks what each member has on disk, and derives the version up to which changes may be acknowledged.
 *
 * <p>A change must be stored by this node and by a quorum: members with a majority of the votes, or all members. It must also be safe from
 * a copy that lacks it. That holds if the quorum has stored the raised version of its ring, if no node is absent, or if this node has
 * stored a branch. With a member that runs pmxcfs or a release before 0.3.0, only this node's disk counts.
 */
final class Durability {
    /** After this time without progress of its store, a member that blocks the others leaves the group. */
    static final long STALL_SECONDS = 4;

    private static final long POLL_NANOS = 1_000_000_000L;

    private final ReplicaState state;
    private final Divergence divergence;
    private final StoreReports sent;

    /** The members that took part in the last round and report what they store, with their last report. */
    private final Map<Member, Report> reports = new HashMap<>();

    /** The members that took part in the last round and do not report. */
    private final Set<Member> older = new TreeSet<>();

    /** The members that run release 0.3.0. */
    private final Set<Member> previous = new HashSet<>();

    /** The last checkpoint that was passed to the host, and the version of the last urgent one. */
    private Checkpoint requested = new Checkpoint(0, 0, false);

    private long urgentVersion;
    private @Nullable Lineage requestedLineage;

    /** Earlier checkpoints belong to another copy or another lineage. */
    private long firstValidSerial;

    private long flushedSerial;
    private long progressNanos;

    /** The polls in a row at which the other members were waiting for a commit of this node that had taken a second or more. */
    private int slowPolls;

    /** The version at which all members confirmed their ring; 0 if they have not. */
    private long confirmedVersion;

    private long durableVersion;

    private record Report(long version, boolean merging) {
        static final Report NONE = new Report(0, false);
    }

    Durability(ReplicaState state, Divergence divergence) {
        this.state = state;
        this.divergence = divergence;
        this.sent = new StoreReports(state);
    }

    /** Starts again without other members. */
    void restart(Collection<Member> self) {
        restart(self, List.of(), List.of());
    }

    /** Starts again with the members of a round. */
    void restart(Collection<Member> reporting, Collection<Member> notReporting, Collection<Member> ofPreviousRelease) {
        reports.clear();
        reporting.forEach(member -> reports.put(member, Report.NONE));
        older.clear();
        older.addAll(notReporting);
        previous.clear();
        previous.addAll(ofPreviousRelease);
        previous.remove(state.self);
        membersLeft();
    }

    /** Continues with the remaining members. They must confirm their ring again, because the others may have applied other changes. */
    void membersLeft() {
        reports.keySet().retainAll(state.members);
        older.retainAll(state.members);
        previous.retainAll(state.members);
        sent.restart(older.isEmpty(), previous.isEmpty());
        confirmedVersion = 0;
        durableVersion = 0;
        requestedLineage = null;
        firstValidSerial = requested.serial() + 1;
    }

    /** Notes that all members have confirmed their ring, at the current version. */
    void confirmed() {
        confirmedVersion = state.tree.version();
        requestedLineage = null;
    }

    /** Returns the members whose disks are not known, because they run pmxcfs or an older release. */
    List<Member> olderMembers() {
        return List.copyOf(older);
    }

    /** Returns what each other member has reported as stored since the last round. */
    Map<Member, Long> storedVersions() {
        var versions = new TreeMap<Member, Long>();
        reports.forEach((member, report) -> versions.put(member, Math.min(report.version(), state.tree.version())));
        versions.remove(state.self);
        return versions;
    }

    /** Returns whether a member has changes to replay. Before its first report after a round, that is assumed if {@code suspected}. */
    boolean mayBeMerging(Member member, boolean suspected) {
        var report = reports.get(member);
        return report != null && (report.merging() || (suspected && report.equals(Report.NONE)));
    }

    /** Asks all members for a report, and returns false if this node must store its lineage first. */
    boolean callRoll(Effects effects) {
        return divergence.lineage() == requestedLineage && sent.callRoll(effects);
    }

    /** Returns whether members with a majority of the votes are present, so that not all of them need to store a change. */
    boolean hasMajority() {
        return state.votes.isMajority(reports.keySet());
    }

    /** Returns the version up to which changes may be acknowledged; 0 if none may. */
    long durableVersion() {
        return state.isSynced() ? durableVersion : 0;
    }

    /** Requests the flush of a change, unless it can wait for a later one. The host hurries the flush for its own requests. */
    void applied(Change change, Guarantee guarantee, Member sender, Effects effects) {
        boolean awaited = guarantee == Guarantee.STORED || (previous.contains(sender) && isAwaitedByPrevious(change));
        if (!awaited && guarantee.defersCommit(change)) {
            return;
        }
        long version = state.tree.version();
        boolean urgent = awaited && !sender.equals(state.self) && older.isEmpty();
        if (version != (urgent ? urgentVersion : requested.version())) {
            flush(urgent, effects);
        }
        if (awaited) {
            sent.applied(sender, effects);
            sent.watch(durableVersion, effects);
        }
    }

    /** Release 0.3.0 waits for the disks after each change, except for an empty file and the content of its own replacements. */
    private static boolean isAwaitedByPrevious(Change change) {
        return !(change instanceof Change.Create)
                && !(change instanceof Change.Write write && Paths.isReplacement(write.path()));
    }

    private void flush(boolean urgent, Effects effects) {
        if (flushedSerial == requested.serial()) {
            progressNanos = effects.now().nanos();
        }
        requested = new Checkpoint(
                requested.serial() + 1,
                state.tree.version(),
                !divergence.lineage().merges().isEmpty());
        urgentVersion = urgent ? requested.version() : urgentVersion;
        effects.add(new ReplicaEffect.Flush(requested, urgent));
        if (state.members.size() > 1 && !state.isArmed(ReplicaTimer.STORE)) {
            state.arm(ReplicaTimer.STORE, POLL_NANOS, effects);
        }
    }

    void flushed(Checkpoint checkpoint, Effects effects) {
        flushedSerial = checkpoint.serial();
        slowPolls = effects.now().nanos() - progressNanos < POLL_NANOS ? 0 : slowPolls;
        progressNanos = effects.now().nanos();
        if (!state.isSynced() || checkpoint.serial() < firstValidSerial) {
            return;
        }
        reports.put(state.self, new Report(checkpoint.version(), checkpoint.merging()));
        if (divergence.isTracking()) {
            sent.announceUpTo(checkpoint.version()); // for Divergence.sharedWith on the other members
        }
        sent.flushed(checkpoint, effects);
    }

    void reported(Member sender, Frame.Stored report, Effects effects) {
        var known = reports.get(sender);
        if (sender.equals(state.self)
                && report.kind() != Kind.REPLY
                && report.epoch().equals(state.epoch)) {
            sent.delivered();
        }
        if (known == null || sender.equals(state.self) || !report.epoch().equals(state.epoch)) {
            return;
        }
        if (report.kind() == Kind.REPLY) {
            // A reply can overtake changes. If the ring then breaks, this node may give their versions to other
            // changes.
            long version = Math.min(report.version(), state.tree.version());
            sent.replied(report.version());
            if (state.isSynced() && version > known.version()) {
                reports.put(sender, new Report(version, report.merging()));
            }
        } else if (report.version() >= known.version()) {
            reports.put(sender, new Report(report.version(), report.merging()));
        }
        if (report.kind() == Kind.REQUEST) {
            sent.requested(report.version(), effects);
        } else if (report.kind() == Kind.ROLL_CALL) {
            sent.answerRollCall(effects);
        }
    }

    void repliesOverdue(Effects effects) {
        sent.timedOut(durableVersion, effects);
    }

    /** Derives the durable version. Call it after each event that is more than a change. */
    void update(Effects effects) {
        if (!state.isSynced()) {
            return;
        }
        // A member that is merging may hold acknowledged changes that only the fork would lead other nodes to replay.
        if (confirmedVersion > 0
                && (!older.isEmpty() || storedByMajority(report -> !report.merging()) >= confirmedVersion)) {
            divergence.majorityStored(effects);
            if (older.isEmpty() && !divergence.isTracking()) {
                state.confirmation.stored(confirmedVersion);
            }
        }
        if (divergence.lineage() != requestedLineage) {
            requestedLineage = divergence.lineage();
            firstValidSerial = requested.serial() + 1;
            reports.put(state.self, Report.NONE);
            sent.announceNext();
            flush(true, effects);
        }
        long own = reports.getOrDefault(state.self, Report.NONE).version();
        durableVersion = older.isEmpty() ? Math.min(own, storedSafely()) : own;
        assert durableVersion <= state.tree.version() : "only an applied change can be acknowledged";
        sent.watch(durableVersion, effects);
    }

    private long storedSafely() {
        long majority = storedByMajority(_ -> true);
        long all = reports.values().stream().mapToLong(Report::version).min().orElse(0);
        long raised = confirmedVersion > 0 ? confirmedVersion : state.confirmation.standingVersion();
        if (divergence.isTracking() || (raised > 0 && majority >= raised)) {
            return Math.max(majority, all);
        }
        return state.votes.hasAll(reports.keySet()) ? all : 0;
    }

    /** Returns the highest version that members with a majority of the votes have stored, or 0. */
    private long storedByMajority(Predicate<Report> counts) {
        var sorted = new ArrayList<>(reports.entrySet());
        sorted.sort(Map.Entry.comparingByValue(
                Comparator.comparingLong(Report::version).reversed()));
        var holders = new HashSet<Integer>();
        int missing = state.votes.majority();
        for (var report : sorted) {
            int node = report.getKey().nodeId();
            if (counts.test(report.getValue()) && holders.add(node)) {
                missing -= state.votes.configured().getOrDefault(node, 0);
                if (missing <= 0) {
                    return report.getValue().version();
                }
            }
        }
        return 0;
    }

    /** Leaves the group if the store has stalled or stays slow, the others must wait for it, and they can write without this node. */
    void pollStore(Effects effects) {
        if (flushedSerial == requested.serial() || state.members.size() < 2) {
            return;
        }
        long busyNanos = effects.now().nanos() - progressNanos;
        // If all disks are slow, no member gains anything by leaving.
        long own = reports.getOrDefault(state.self, Report.NONE).version();
        if (busyNanos >= POLL_NANOS
                && storedVersions().values().stream().allMatch(version -> version > own && version >= urgentVersion)) {
            slowPolls++;
        }
        boolean stalled = busyNanos >= STALL_SECONDS * 1_000_000_000L;
        boolean blocks = state.isWritable() && older.isEmpty() && !state.votes.isMajority(state.others());
        if ((stalled || slowPolls >= STALL_SECONDS) && blocks && state.isDispensable()) {
            effects.add(new ReplicaEffect.Stalled());
            state.leave(
                    (stalled
                                    ? "the database has stored nothing for " + STALL_SECONDS + " s"
                                    : "the database is much slower than those of the other members")
                            + ", and the other members need not wait for it",
                    effects);
        } else {
            state.arm(ReplicaTimer.STORE, POLL_NANOS, effects);
        }
    }

    /** Forgets the checkpoints of an earlier stay in the group, which the host may never report. */
    void joining() {
        flushedSerial = requested.serial();
        slowPolls = 0;
        state.disarm(ReplicaTimer.STORE);
        restart(List.of());
    }
}
