package org.quorate.simulator.world;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.quorum.votes.TieBreaker;
import org.quorate.quorum.votes.UnusableRulesException;
import org.quorate.quorum.votes.VoteOptions;
import org.quorate.quorum.votes.VoteRules;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.Plan;
import org.quorate.totem.RingSettings;

/**
 * What follows from a seed before anything happens: who there is, how far apart, with which rules and which load.
 *
 * @param ids node ids, ascending as unsigned numbers
 * @param latencyNanos of one way over any link
 * @param writeMeanNanos between writes to the tree, on some node
 * @param messageMeanNanos between bursts of messages to the process group
 * @param withoutRelay nodes that lead no frames around cut links, as corosync's
 * @param heartbeats whether heartbeats detect failures before the token timeout
 */
public record Setting(
        List<Integer> ids,
        int tokenMillis,
        long latencyNanos,
        long writeMeanNanos,
        long messageMeanNanos,
        Rules rules,
        Set<FaultClass> faults,
        Set<Integer> withoutRelay,
        boolean heartbeats) {

    private static final int[] SIZES = {1, 2, 3, 3, 3, 4, 5, 5, 5, 5, 7, 9, 16};
    private static final long LAN_NANOS = 100_000;
    private static final long WAN_NANOS = 100_000_000;
    private static final long SECOND = 1_000_000_000L;

    /** Most runs keep to the quorum, because several invariants can be checked only then. */
    private static final int OVERRIDDEN_ONE_IN = 6;

    private static final List<List<FaultClass>> OVERRIDES = List.of(
            List.of(FaultClass.FORCED_QUORUM),
            List.of(FaultClass.LOCAL_MODE),
            List.of(FaultClass.FORCED_QUORUM, FaultClass.LOCAL_MODE),
            List.of(FaultClass.TWO_NODE_SPLIT));

    /** Rules under which two rings must never be quorate at once. */
    public enum Rules {
        /** More than half of the nodes. */
        MAJORITY,
        /** Nodes with different votes. */
        WEIGHTS,
        /** With {@code wait_for_all}. */
        WAIT_FOR_ALL,
        /** With {@code auto_tie_breaker}. */
        TIE_BREAKER,
        /** Both. */
        TIE_BREAKER_AND_WAIT_FOR_ALL,
        /** With {@code last_man_standing}, which needs {@code wait_for_all}. */
        LAST_MAN_STANDING,
        /** With a quorum device that has one vote. No seed draws this, because only the HA simulation has such a device. */
        QUORUM_DEVICE
    }

    /** Creates a setting without heartbeats. */
    public Setting(
            List<Integer> ids,
            int tokenMillis,
            long latencyNanos,
            long writeMeanNanos,
            long messageMeanNanos,
            Rules rules,
            Set<FaultClass> faults,
            Set<Integer> withoutRelay) {
        this(ids, tokenMillis, latencyNanos, writeMeanNanos, messageMeanNanos, rules, faults, withoutRelay, false);
    }

    /** All nodes lead frames around cut links. */
    public Setting(
            List<Integer> ids,
            int tokenMillis,
            long latencyNanos,
            long writeMeanNanos,
            long messageMeanNanos,
            Rules rules,
            Set<FaultClass> faults) {
        this(ids, tokenMillis, latencyNanos, writeMeanNanos, messageMeanNanos, rules, faults, Set.of());
    }

    /** The same where no node leads frames around cut links. */
    public Setting withNoRelay() {
        return new Setting(
                ids,
                tokenMillis,
                latencyNanos,
                writeMeanNanos,
                messageMeanNanos,
                rules,
                faults,
                Set.copyOf(ids),
                heartbeats);
    }

    /** Returns the same setting with heartbeats. */
    public Setting withHeartbeats() {
        return new Setting(
                ids, tokenMillis, latencyNanos, writeMeanNanos, messageMeanNanos, rules, faults, withoutRelay, true);
    }

    /** What the seed of a plan says. */
    public static Setting of(Plan plan) {
        var chance = new Chance(plan.seed(), 0);
        int drawn = SIZES[chance.below(SIZES.length)];
        var faults = faults(plan, new Chance(plan.seed(), 1));
        int count = plan.nodes() != 0 ? plan.nodes() : faults.contains(FaultClass.TWO_NODE_SPLIT) ? 2 : drawn;
        boolean far = chance.oneIn(4);
        long latency = far ? chance.magnitude(LAN_NANOS, WAN_NANOS) : LAN_NANOS + chance.below((int) LAN_NANOS);
        boolean busy = chance.oneIn(10);
        long writes = chance.magnitude(SECOND, 10 * SECOND);
        long messages = busy ? SECOND / 10 : chance.magnitude(2 * SECOND, 15 * SECOND);
        var rules = chance.oneIn(2) ? Rules.MAJORITY : Rules.values()[chance.below(Rules.QUORUM_DEVICE.ordinal())];
        boolean quick = chance.oneIn(3);
        int token = (quick ? 1000 : 3000) + Math.max(0, count - 2) * 650;
        var ids = ids(count, chance);
        var setting = new Setting(ids, token, latency, writes, messages, rules, faults, withoutRelay(ids, chance));
        return !quick && chance.oneIn(2) ? setting.withHeartbeats() : setting;
    }

    /** Mostly none; else all, or some. */
    private static Set<Integer> withoutRelay(List<Integer> ids, Chance chance) {
        if (!chance.oneIn(3)) {
            return Set.of();
        }
        boolean all = chance.oneIn(2);
        return ids.stream().filter(_ -> all || chance.oneIn(2)).collect(Collectors.toUnmodifiableSet());
    }

    private static List<Integer> ids(int count, Chance chance) {
        int first = chance.oneIn(4) ? 0xC0A80001 : 1; // addresses as ids have the highest bit
        var ids = new ArrayList<Integer>(count);
        for (int i = 0; i < count; i++) {
            ids.add(first + i);
        }
        return List.copyOf(ids);
    }

    private static Set<FaultClass> faults(Plan plan, Chance chance) {
        if (!plan.drawn()) {
            return plan.faults();
        }
        var faults = EnumSet.noneOf(FaultClass.class);
        int oneIn = 2 + chance.below(6);
        var sicknesses = EnumSet.range(FaultClass.SLOW_DISK, FaultClass.CPU_STARVATION);
        for (var fault : EnumSet.range(FaultClass.LOSS, FaultClass.TWO_NODE_SPLIT)) {
            if (!fault.overridesQuorum() && chance.oneIn(oneIn)) {
                faults.add(fault);
            }
        }
        if (chance.oneIn(OVERRIDDEN_ONE_IN)) {
            faults.addAll(OVERRIDES.get(chance.below(OVERRIDES.size())));
        }
        sicknesses.stream().filter(_ -> chance.oneIn(2 * oneIn)).forEach(faults::add);
        if (new Chance(plan.seed(), 2000).oneIn(oneIn)) {
            faults.add(FaultClass.CLONE);
        }
        faults.retainAll(plan.faults());
        return faults;
    }

    /** The ring's settings at a node. */
    public RingSettings ring(int self) {
        var settings = RingSettings.of(self, tokenMillis, 1500);
        return withoutRelay.contains(self) ? settings.withoutRelay() : settings;
    }

    /** The rules of the vote at a node. */
    public VoteRules votes(int self) {
        var votes = new TreeMap<Integer, Integer>(Integer::compareUnsigned);
        for (int i = 0; i < ids.size(); i++) {
            votes.put(ids.get(i), rules == Rules.WEIGHTS && !isTwoNode() ? 1 + i % 3 : 1);
        }
        boolean all = rules == Rules.WAIT_FOR_ALL
                || rules == Rules.TIE_BREAKER_AND_WAIT_FOR_ALL
                || rules == Rules.LAST_MAN_STANDING;
        boolean tie = rules == Rules.TIE_BREAKER || rules == Rules.TIE_BREAKER_AND_WAIT_FOR_ALL;
        var options = new VoteOptions(
                OptionalInt.empty(),
                isTwoNode(),
                Optional.of(all),
                rules == Rules.LAST_MAN_STANDING && !isTwoNode(),
                10_000,
                tie && !isTwoNode() ? Optional.of(new TieBreaker.Lowest()) : Optional.empty(),
                false,
                false,
                rules == Rules.QUORUM_DEVICE,
                rules == Rules.QUORUM_DEVICE ? OptionalInt.of(1) : OptionalInt.empty());
        try {
            return VoteRules.of(self, votes.getOrDefault(self, 1), votes, options);
        } catch (UnusableRulesException e) {
            throw new AssertionError("the simulator's quorum rules are invalid", e);
        }
    }

    /** Returns whether the cluster has {@code two_node}. */
    public boolean isTwoNode() {
        return ids.size() == 2 && faults.contains(FaultClass.TWO_NODE_SPLIT);
    }

    /** Whether more than half of the nodes are quorate, whatever was before. */
    public boolean majorityIsQuorate() {
        return rules == Rules.MAJORITY || rules == Rules.TIE_BREAKER;
    }
}
