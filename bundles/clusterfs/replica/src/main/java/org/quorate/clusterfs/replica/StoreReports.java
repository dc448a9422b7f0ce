package org.quorate.clusterfs.replica;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.Frame.Stored.Kind;

/**
 * Reports to other members what this node has stored.
 *
 * <p>If all n members announced a change to all others, that would take n (n - 1) packets and the token. They therefore reply only to the
 * sender of the change. Replies can be lost, so a sender that waits too long requests announcements.
 */
final class StoreReports {
    /** In a smaller group, release 0.3.0 expects announcements, and would not request them after a lost reply. */
    private static final int MIN_MEMBERS_OF_PREVIOUS_RELEASE = 5;

    /** The wait for replies grows with the number of packets that a request causes. */
    private static final long TIMEOUT_NANOS_PER_PACKET = 5_000_000L;

    private static final long MAX_TIMEOUT_NANOS = 500_000_000L;
    private static final long NONE = -1;

    private final ReplicaState state;

    /** The version that each other member waits for. */
    private final Map<Member, Long> waiting = new TreeMap<>();

    private boolean enabled;
    private boolean usesReplies;

    /** How many announcements of this node are not delivered yet. */
    private int underWay;

    /** The last flush; null until the current lineage is stored. */
    private @Nullable Checkpoint stored;

    /** Flushes are announced until the announced version has reached the required one. */
    private long announcedVersion = NONE;

    private long requiredVersion;

    /** The versions of this node's last change, of the change that the timer watches, and of its last request. */
    private long ownVersion;

    private long watchedVersion;
    private long requestedVersion;

    /** The highest version in a reply that was ahead of this node, and the last change of this node that such a reply has overtaken. */
    private long repliedVersion;

    private long overtakenVersion;

    StoreReports(ReplicaState state) {
        this.state = state;
    }

    /**
     * Starts again after a membership change, after which all members announce what they store.
     *
     * @param allReport whether all members run release 0.3.0 or later
     * @param allReply whether all of those run a later release
     */
    void restart(boolean allReport, boolean allReply) {
        enabled = allReport;
        usesReplies = allReport && (allReply || state.members.size() >= MIN_MEMBERS_OF_PREVIOUS_RELEASE);
        underWay = 0;
        stored = null;
        waiting.clear();
        ownVersion = 0;
        requestedVersion = 0;
        repliedVersion = 0;
        overtakenVersion = 0;
        state.disarm(ReplicaTimer.REPLIES);
    }

    /** Notes a new lineage or a confirmed ring. All members need to know when it is stored. */
    void announceNext() {
        stored = null;
        announcedVersion = NONE;
        requiredVersion = state.tree.version();
    }

    /** Notes that a sender waits for the current version, even if its change was refused. */
    void applied(Member sender, Effects effects) {
        if (!usesReplies || state.members.size() < 2) {
            return;
        }
        long version = state.tree.version();
        if (sender.equals(state.self)) {
            ownVersion = version;
            overtakenVersion = version <= repliedVersion ? version : overtakenVersion;
        } else if (stored != null && stored.version() >= version) {
            effects.add(new ReplicaEffect.Reply(List.of(sender), report(stored, Kind.REPLY, effects)));
        } else {
            waiting.put(sender, version);
        }
    }

    void flushed(Checkpoint checkpoint, Effects effects) {
        if (!enabled || state.members.size() < 2) {
            return;
        }
        stored = checkpoint;
        if (!usesReplies || announcedVersion < requiredVersion) {
            announce(checkpoint, Kind.ANNOUNCEMENT, effects);
        } else if (!waiting.isEmpty()) {
            effects.add(
                    new ReplicaEffect.Reply(List.copyOf(waiting.keySet()), report(checkpoint, Kind.REPLY, effects)));
        }
        waiting.values().removeIf(version -> version <= checkpoint.version());
    }

    /** Sends a roll call, and returns false if the current lineage is not stored yet. */
    boolean callRoll(Effects effects) {
        if (stored != null) {
            announce(stored, Kind.ROLL_CALL, effects);
        }
        return stored != null;
    }

    /** An announcement that is under way, or that waits for the lineage, follows the call in the order and so answers it. */
    void answerRollCall(Effects effects) {
        if (state.isSynced() && stored != null && underWay == 0) {
            announce(stored, Kind.ANNOUNCEMENT, effects);
        }
    }

    void delivered() {
        underWay = Math.max(0, underWay - 1);
    }

    void replied(long version) {
        if (version > state.tree.version()) {
            repliedVersion = Math.max(repliedVersion, version);
        }
    }

    /** Announces the next flushes to all members, until one has this version. */
    void announceUpTo(long version) {
        requiredVersion = Math.max(requiredVersion, version);
    }

    /** Announces a version that a member has requested, now or when it is stored. */
    void requested(long version, Effects effects) {
        announceUpTo(version);
        if (state.isSynced() && stored != null && announcedVersion < Math.min(version, stored.version())) {
            announce(stored, Kind.ANNOUNCEMENT, effects);
        }
    }

    /** Starts the timer if a change of this node waits only for other members. */
    void watch(long durableVersion, Effects effects) {
        long version = stored == null ? 0 : Math.min(ownVersion, stored.version());
        long settled = Math.max(durableVersion, requestedVersion);
        if (settled < overtakenVersion && overtakenVersion <= version) {
            request(effects); // the early replies did not count, and are not repeated
        } else if (settled < version && !state.isArmed(ReplicaTimer.REPLIES)) {
            watchedVersion = version;
            long packets = (long) state.members.size() * (state.members.size() - 1);
            state.arm(ReplicaTimer.REPLIES, Math.min(packets * TIMEOUT_NANOS_PER_PACKET, MAX_TIMEOUT_NANOS), effects);
        }
    }

    void timedOut(long durableVersion, Effects effects) {
        if (durableVersion < watchedVersion) {
            request(effects);
        }
    }

    private void request(Effects effects) {
        if (state.isSynced() && stored != null) {
            requestedVersion = stored.version();
            announce(stored, Kind.REQUEST, effects);
        }
    }

    private void announce(Checkpoint checkpoint, Kind kind, Effects effects) {
        announcedVersion = checkpoint.version();
        underWay++;
        effects.add(new ReplicaEffect.Send(report(checkpoint, kind, effects)));
    }

    private Frame report(Checkpoint checkpoint, Kind kind, Effects effects) {
        return new Frame.Stored(effects.now().seconds(), state.epoch, checkpoint.version(), checkpoint.merging(), kind);
    }
}
