package org.quorate.totem.quarantine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.frame.FrameCodec;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.quarantine.Quarantined.Cause;

/**
 * Holds the quarantines that this node knows, and exchanges notices about them. The node that decided a quarantine repeats its notice.
 * The other nodes keep the quarantine for as long as notices arrive.
 */
final class Register {
    private static final int NOTICE_TICKS = 5;
    private static final int LEASE_TICKS = 2 * Quarantine.TICKS_PER_SECOND;
    private static final List<Cause> CAUSES = List.of(Cause.values());

    private final int self;
    private final Surroundings surroundings;
    private final Prober prober;
    private final Map<Integer, Entry> entries = new TreeMap<>(Integer::compareUnsigned);
    private final Map<Integer, TrackRecord> records = new HashMap<>();

    private static final class Entry {
        final Quarantined what;

        /** Present if this node decided. */
        final @Nullable Probation probation;

        /** Since the last notice. */
        int ticks;

        Entry(Quarantined what, @Nullable Probation probation) {
            this.what = what;
            this.probation = probation;
        }
    }

    Register(int self, Surroundings surroundings, Prober prober) {
        this.self = self;
        this.surroundings = surroundings;
        this.prober = prober;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    TrackRecord record(int node) {
        return records.computeIfAbsent(node, _ -> new TrackRecord());
    }

    /** Returns whether the node's frames are kept from the ring. A node that has withdrawn decides itself when it returns. */
    boolean excludes(int node) {
        var entry = entries.get(node);
        return entry != null && node != self && entry.what.decidedBy() != node;
    }

    /** Returns whether the nodes are quorate without the quarantined ones. */
    boolean leavesQuorum(List<Integer> nodes) {
        return surroundings.hasQuorum(
                nodes.stream().filter(node -> !excludes(node)).toList());
    }

    /** Returns whether a quorum device would make the nodes quorate without the quarantined ones. */
    DeviceBacking backing(List<Integer> nodes) {
        return surroundings.deviceBacking(
                nodes.stream().filter(node -> !excludes(node)).toList());
    }

    /** Returns whether a node is kept out because it loses large packets. Readmitting it would stall the ring. */
    boolean excludesForPacketSize(Quarantined what) {
        return excludes(what.node()) && what.cause() == Cause.LARGE_PACKETS;
    }

    boolean anyMatch(Predicate<Quarantined> selected) {
        return entries.values().stream().anyMatch(entry -> selected.test(entry.what));
    }

    /** Quarantines a node by the decision of this node. If another node has decided first, its decision stays. */
    void impose(int node, Cause cause, long now) {
        if (!excludes(node)) {
            decide(node, cause, record(node).nextProbationSeconds(now));
            evict(node, cause);
        }
    }

    /** Resets the back-off of a node that was stopped in order, presumably for a repair. */
    void stopped(int node) {
        var entry = entries.get(node);
        if (entry != null
                && entry.probation != null
                && entry.what.probationSeconds() > TrackRecord.FIRST_PROBATION_SECONDS) {
            decide(node, entry.what.cause(), TrackRecord.FIRST_PROBATION_SECONDS);
        }
    }

    private void decide(int node, Cause cause, int seconds) {
        var what = new Quarantined(node, cause, self, seconds);
        put(new Entry(what, new Probation(node, cause, prober, seconds)));
        announce(what);
    }

    private void announce(Quarantined what) {
        surroundings.members().stream()
                .filter(member -> member != self && member != what.node())
                .forEach(member -> notify(member, what));
        notify(what.node(), what);
    }

    void notify(int receiver, Quarantined what) {
        int code = QuarantineFrame.FIRST_NOTICE + CAUSES.indexOf(what.cause());
        var notice = new QuarantineFrame(
                self,
                code,
                QuarantineFrame.MIN_BYTES,
                surroundings.ringSequence(),
                what.node(),
                what.probationSeconds());
        surroundings.send(receiver, notice.toFrame());
    }

    void noticed(QuarantineFrame notice) {
        int cause = notice.code() - QuarantineFrame.FIRST_NOTICE;
        if (cause < 0 || cause >= CAUSES.size() || !isBinding(notice, CAUSES.get(cause))) {
            return;
        }
        var what = new Quarantined(notice.node(), CAUSES.get(cause), notice.sender(), notice.time());
        note(what);
        if (what.node() != self) {
            evict(what.node(), what.cause());
        }
    }

    /** Keeps a quarantine for the length of a lease. */
    void note(Quarantined what) {
        put(new Entry(what, null));
    }

    private boolean isBinding(QuarantineFrame notice, Cause cause) {
        int sender = notice.sender();
        int node = notice.node();
        var members = surroundings.members();
        boolean member = members.contains(sender);
        boolean current = notice.number() >= surroundings.ringSequence();
        var known = entries.get(node);
        if (excludes(sender)
                || (known == null ? entries.size() == FrameCodec.MAX_NODES : precedes(known.what, sender))) {
            return false;
        }
        if (node == self
                && !member
                && surroundings.isOperational()
                && surroundings.deviceBacking(members) == DeviceBacking.VOTING) {
            return false; // the device has already chosen this half, which may be running services
        }
        if (node == self || node == sender) {
            return current || !member || !surroundings.isOperational();
        }
        var remaining = members.stream().filter(other -> other != node).toList();
        return member
                && current
                && (leavesQuorum(remaining)
                        || cause == Cause.LARGE_PACKETS && backing(remaining) != DeviceBacking.NONE);
    }

    /** Of several nodes that decide at the same time, the lowest one conducts the probation. Any decision overrides a withdrawal. */
    private static boolean precedes(Quarantined known, int sender) {
        return known.decidedBy() != known.node()
                && (sender == known.node() || Integer.compareUnsigned(known.decidedBy(), sender) < 0);
    }

    private void evict(int node, Cause cause) {
        surroundings.evict(node, "node " + Integer.toUnsignedString(node) + " is quarantined: " + cause.description());
    }

    void echoed(QuarantineFrame echo) {
        var entry = entries.get(echo.sender());
        if (entry != null && entry.probation != null) {
            entry.probation.echoed(echo);
        }
    }

    void tick(long now) {
        for (var entry : List.copyOf(entries.values())) {
            entry.ticks++;
            if (entry.probation == null ? entry.ticks > LEASE_TICKS : entry.probation.tick()) {
                release(what -> what.node() == entry.what.node(), now);
            } else if (entry.probation != null && entry.ticks % NOTICE_TICKS == 0) {
                var what = new Quarantined(
                        entry.what.node(), entry.probation.cause(), self, entry.what.probationSeconds());
                put(new Entry(what, entry.probation));
                announce(what);
            }
        }
    }

    /** Ends the selected quarantines, and returns whether there were any. */
    boolean release(Predicate<Quarantined> selected, long now) {
        var ended = all().stream().filter(selected).toList();
        for (var what : ended) {
            if (excludes(what.node())) {
                record(what.node()).released(what.probationSeconds(), now);
            }
            entries.remove(what.node());
        }
        if (!ended.isEmpty()) {
            surroundings.changed(all());
        }
        return !ended.isEmpty();
    }

    private void put(Entry entry) {
        var before = entries.put(entry.what.node(), entry);
        if (before == null || !before.what.equals(entry.what)) {
            surroundings.changed(all());
        }
    }

    private List<Quarantined> all() {
        return entries.values().stream().map(entry -> entry.what).toList();
    }
}
