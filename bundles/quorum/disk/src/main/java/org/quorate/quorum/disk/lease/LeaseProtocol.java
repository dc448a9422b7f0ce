package org.quorate.quorum.disk.lease;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.quorum.disk.lease.Decision.Reason;

/**
 * One node's part in the election for the vote of the disk. Times are nanoseconds of that node's monotonic clock.
 *
 * <p>The host repeats a round of strictly sequential steps: {@link #read}, {@link #writes}, {@link #written}, {@link
 * #read}. After an I/O error it calls {@link #failed} and starts a new round. Any step may take arbitrarily long.
 *
 * <p>Each slot has two sectors. The heartbeat selects the winner. The claim provides mutual exclusion: a node gets a
 * lease only if it wrote its claim and then found the claims of all nodes outside its ring unchanged for longer than a
 * lease. What such a claim contains is irrelevant, so a late or torn write can only delay the vote.
 */
public final class LeaseProtocol {
    /** The number of sectors of all slots. */
    public static final int SECTORS = 2 * DiskRules.SLOTS;

    private static final long MILLI = 1_000_000;

    /** A write of one sector, numbered from the first slot. The host pads the content with zeros. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Write(int sector, byte[] content) {}

    /** A round whose writes were issued at {@code started} or later. */
    private record Round(SlotRecord record, long started, boolean claims) {}

    private record Verdict(Reason reason, Set<Integer> nodes) {
        Verdict(Reason reason) {
            this(reason, Set.of());
        }
    }

    private final long incarnation;
    private final List<Sighting> heartbeats = sightings();
    private final List<Sighting> claims = sightings();
    private final Verification verification = new Verification();
    private DiskRules rules;
    private long sequence;
    private int longestLeaseMillis;

    private Ring ring = Ring.NONE;
    private Map<Integer, Integer> members = Map.of();
    private long ringSince;
    private Fitness fitness = Fitness.PENDING;

    private boolean barred;

    private boolean readable;
    private @Nullable Round issued;
    private @Nullable Round unconfirmed;
    private @Nullable Stamp acknowledged;
    private OptionalLong lease = OptionalLong.empty();

    /** The end of the last lease for a partition. It outlasts a ring, and only serves the ranking. */
    private OptionalLong heldUntil = OptionalLong.empty();

    /** Creates an instance with a random number that no other instance has used. */
    public LeaseProtocol(DiskRules rules, long incarnation) {
        this.rules = rules;
        this.incarnation = incarnation;
    }

    private static List<Sighting> sightings() {
        return Stream.generate(Sighting::new).limit(DiskRules.SLOTS).toList();
    }

    /** Applies a changed configuration of the same disk. Call it between rounds. */
    public void configure(DiskRules next) {
        if (next.ownSlot() != rules.ownSlot()) {
            acknowledged = null;
        }
        rules = next;
    }

    /** Reports the membership, with the votes of each member. A new ring ends the lease and needs new heuristics. */
    public void membership(Ring next, Map<Integer, Integer> votes, long now) {
        members = Map.copyOf(votes);
        if (!next.equals(ring)) {
            ring = next;
            ringSince = now;
            fitness = Fitness.PENDING;
            lease = OptionalLong.empty();
        }
    }

    /** Reports whether the node must not compete. It then only observes, which can end a lease but never grant one. */
    public void barred(boolean isBarred) {
        barred = isBarred;
    }

    /** Reports the heuristics that ran for a ring. */
    public void heuristics(Ring about, Fitness result) {
        if (about.equals(ring)) {
            fitness = result;
        }
    }

    /** Reports that another node has announced a completed write. Call it only while no read is in progress. */
    public void announced(int node, Stamp stamp) {
        verification.announced(node, stamp);
    }

    /** Reports a read of all {@link #SECTORS}. */
    public void read(byte[] area, int sectorBytes, long started, long finished) {
        for (int i = 0; i < DiskRules.SLOTS; i++) {
            heartbeats.get(i).update(area, 2 * i * sectorBytes, started, finished);
            claims.get(i).update(area, (2 * i + 1) * sectorBytes, started, finished);
            claims.get(i)
                    .record()
                    .filter(claim -> claim.leaseMillis() > longestLeaseMillis)
                    .ifPresent(claim -> longestLeaseMillis = claim.leaseMillis());
        }
        readable = true;
        var round = unconfirmed;
        unconfirmed = null;
        verification.read(rules, heartbeats);
        boolean intact = hasOwnWrites(round);
        if (!intact) {
            verification.ownWriteIsMissing();
        }
        var reason = verdict(finished).reason();
        if (!intact
                || reason.isLost()
                || reason == Reason.DIFFERENT_DISK
                || reason == Reason.TOO_SMALL
                || reason == Reason.BARRED) {
            lease = OptionalLong.empty();
            heldUntil = OptionalLong.empty();
        } else if (round != null
                && round.record().ring().equals(ring)
                && (reason == Reason.COMPLETE || (reason == Reason.WON && round.claims()))) {
            lease = OptionalLong.of(round.started() + round.record().leaseMillis() * MILLI);
            heldUntil = reason == Reason.WON ? lease : OptionalLong.empty();
        }
    }

    private boolean hasOwnWrites(@Nullable Round round) {
        int own = rules.ownSlot() - 1;
        var last = acknowledged;
        return (last == null
                        || heartbeats
                                .get(own)
                                .record()
                                .filter(found -> found.stamp().isAtLeast(last))
                                .isPresent())
                && (round == null || !round.claims() || claims.get(own).record().equals(Optional.of(round.record())));
    }

    /** Returns the writes of this round. The lease that they may earn starts now. */
    public List<Write> writes(long now) {
        var round = new Round(record(role(now), ++sequence), now, verdict(now).reason() == Reason.WON);
        issued = round;
        var heartbeat = new Write(2 * (rules.ownSlot() - 1), round.record().encode());
        return round.claims()
                ? List.of(heartbeat, new Write(heartbeat.sector() + 1, heartbeat.content()))
                : List.of(heartbeat);
    }

    /** Reports that the disk has acknowledged all writes. Returns the stamp to announce to the ring. */
    public Stamp written() {
        var round = issued;
        if (round == null) {
            throw new IllegalStateException("no write is in progress");
        }
        issued = null;
        unconfirmed = round;
        acknowledged = round.record().stamp();
        return acknowledged;
    }

    /** Reports a failed read or write. A lease stays valid until its end. */
    public void failed() {
        readable = false;
        issued = null;
        unconfirmed = null;
    }

    /** Returns the last write of a node that stops, which spares the others the wait for its heartbeat. */
    public Write stopRecord() {
        lease = OptionalLong.empty();
        return new Write(
                2 * (rules.ownSlot() - 1), record(Role.STOPPED, ++sequence).encode());
    }

    /** Returns the present decision. */
    public Decision decision(long now) {
        var verdict = verdict(now);
        return new Decision(
                ring, isValid(lease, now) ? lease : OptionalLong.empty(), verdict.reason(), verdict.nodes());
    }

    private Verdict verdict(long now) {
        if (!readable) {
            return new Verdict(Reason.NO_ACCESS);
        }
        return exclusion().orElseGet(() -> contest(now));
    }

    /** Returns why this node does not compete, if it does not. */
    private Optional<Verdict> exclusion() {
        if (!verification.differing().isEmpty()) {
            return Optional.of(new Verdict(Reason.DIFFERENT_DISK, Set.copyOf(verification.differing())));
        }
        if (!verification.isSufficient(rules)) {
            return Optional.of(new Verdict(Reason.UNVERIFIED));
        }
        if (members.keySet().containsAll(rules.voters().keySet())) {
            return Optional.of(new Verdict(Reason.COMPLETE));
        }
        if (barred) {
            return Optional.of(new Verdict(Reason.BARRED));
        }
        return 2L * (votes() + 1) > rules.allVotes() + 1
                ? Optional.empty()
                : Optional.of(new Verdict(Reason.TOO_SMALL));
    }

    private Verdict contest(long now) {
        var live = liveHeartbeats(now);
        int mask = rules.maskOf(members.keySet());
        if (live.stream()
                .anyMatch(other ->
                        members.containsKey(other.node()) && other.ring().sequence() > ring.sequence())) {
            return new Verdict(Reason.UNSETTLED); // this node's ring is over
        }
        if (Ranking.isSettled(live) || now - ringSince > rules.syncTimeoutMillis() * MILLI) {
            var sides = Ranking.sides(live).stream()
                    .filter(side -> side.ring().equals(ring) || (side.members() & mask) == 0)
                    .toList();
            var winner = sides.getFirst();
            if (!winner.ring().equals(ring)) {
                var own =
                        sides.stream().filter(side -> side.ring().equals(ring)).findFirst();
                return new Verdict(Ranking.criterion(winner, own), rules.nodesOf(winner.members()));
            }
        } else if (!isValid(lease, now)) {
            return new Verdict(Reason.UNSETTLED);
        }
        int rivals = rivalClaims(mask);
        return rivals == 0 ? new Verdict(Reason.WON) : new Verdict(Reason.LEASED, rules.nodesOf(rivals));
    }

    /** Returns the slots outside this ring whose lease may still run. */
    private int rivalClaims(int mask) {
        int rivals = 0;
        for (int slot = 1; slot <= DiskRules.SLOTS; slot++) {
            var claim = claims.get(slot - 1);
            boolean member = (mask & DiskRules.bit(slot)) != 0
                    && claim.record()
                            .filter(found -> members.containsKey(found.node()))
                            .isPresent();
            if (!member && claim.isYoungerThan(waitMillis())) {
                rivals |= DiskRules.bit(slot);
            }
        }
        return rivals;
    }

    /** Exceeds the longest lease by a quarter, which covers clocks whose rates differ by up to 25%. */
    private long waitMillis() {
        return Math.max(longestLeaseMillis, rules.timeoutMillis()) * 5L / 4;
    }

    private List<SlotRecord> liveHeartbeats(long now) {
        var live = new ArrayList<SlotRecord>();
        live.add(record(role(now), sequence));
        for (var heartbeat : heartbeats) {
            if (heartbeat.isYoungerThan(rules.timeoutMillis())) {
                heartbeat
                        .record()
                        .filter(other -> other.node() != rules.self() && other.role() != Role.STOPPED)
                        .ifPresent(live::add);
            }
        }
        return live;
    }

    private Role role(long now) {
        if (exclusion().isPresent()) {
            return Role.OBSERVER;
        }
        return isValid(heldUntil, now) ? Role.HOLDER : Role.CANDIDATE;
    }

    private SlotRecord record(Role role, long number) {
        return new SlotRecord(
                rules.self(),
                new Stamp(incarnation, number),
                ring,
                rules.maskOf(members.keySet()),
                votes(),
                rules.timeoutMillis(),
                role,
                fitness);
    }

    private int votes() {
        return members.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static boolean isValid(OptionalLong deadline, long now) {
        return deadline.isPresent() && now - deadline.getAsLong() < 0;
    }

    /** Returns the slots of the configured nodes, in ascending order. */
    public List<SlotView> slots() {
        return rules.voters().entrySet().stream()
                .map(voter -> view(voter.getKey(), voter.getValue().slot()))
                .sorted(Comparator.comparingInt(SlotView::slot))
                .toList();
    }

    private SlotView view(int node, int slot) {
        var sighting = heartbeats.get(slot - 1);
        var record = sighting.record().filter(found -> found.node() == node);
        var role = record.map(SlotRecord::role).orElse(Role.STOPPED);
        return new SlotView(
                slot,
                node,
                record.isPresent(),
                role != Role.STOPPED && sighting.isYoungerThan(rules.timeoutMillis()),
                node == rules.self() || verification.isSharedWith(node),
                sighting.unchangedMillis(),
                role,
                record.map(SlotRecord::fitness).orElse(Fitness.PENDING),
                rules.nodesOf(record.map(SlotRecord::members).orElse(0)));
    }
}
