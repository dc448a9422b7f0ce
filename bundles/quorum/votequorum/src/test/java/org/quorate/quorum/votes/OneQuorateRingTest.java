package org.quorate.quorum.votes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Splits, deaths and restarts from a seed, thousands of them, under each set of rules that must never let two act. */
@Tag("slow")
class OneQuorateRingTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 500 : 100;
    private static final int STEPS = 40;

    /** Rules under which two rings must never be quorate at once, whatever the network does. */
    enum Rules {
        MAJORITY(false, false, false, false),
        WEIGHTS(false, false, false, true),
        WAIT_FOR_ALL(true, false, false, false),
        WAIT_FOR_ALL_AND_WEIGHTS(true, false, false, true),
        TIE_BREAKER(false, true, false, false),
        TIE_BREAKER_AND_WAIT_FOR_ALL(true, true, false, false),
        TIE_BREAKER_AND_WEIGHTS(false, true, false, true),
        LAST_MAN_STANDING_AND_WAIT_FOR_ALL(true, false, true, false),
        ALL_TOGETHER(true, true, true, false),
        DEVICE(false, false, false, false),
        DEVICE_AND_WAIT_FOR_ALL(true, false, false, false);

        private final boolean waitForAll;
        private final boolean tieBreaker;
        private final boolean lastManStanding;
        private final boolean weights;

        Rules(boolean waitForAll, boolean tieBreaker, boolean lastManStanding, boolean weights) {
            this.waitForAll = waitForAll;
            this.tieBreaker = tieBreaker;
            this.lastManStanding = lastManStanding;
            this.weights = weights;
        }

        boolean device() {
            return this == DEVICE || this == DEVICE_AND_WAIT_FOR_ALL;
        }

        TreeMap<Integer, VoteRules> of(int nodes, Random random) throws UnusableRulesException {
            var votes = new TreeMap<Integer, Integer>();
            for (int id = 1; id <= nodes; id++) {
                votes.put(id, weights ? 1 + random.nextInt(3) : 1);
            }
            var deciding = random.nextBoolean() ? new TieBreaker.Lowest() : new TieBreaker.Highest();
            var options = new VoteOptions(
                    OptionalInt.empty(),
                    false,
                    Optional.of(waitForAll),
                    lastManStanding,
                    10_000,
                    tieBreaker ? Optional.of(deciding) : Optional.empty(),
                    false,
                    false,
                    device(),
                    device() ? OptionalInt.of(1) : OptionalInt.empty());
            var rules = new TreeMap<Integer, VoteRules>();
            for (var node : votes.entrySet()) {
                rules.put(node.getKey(), VoteRules.of(node.getKey(), node.getValue(), votes, options));
            }
            return rules;
        }
    }

    @ParameterizedTest
    @EnumSource
    void atMostOneRingIsQuorateWhateverTheNetworkDoes(Rules kind) throws UnusableRulesException {
        for (long seed = 1; seed <= SEEDS; seed++) {
            new Storm(kind, seed).blow();
        }
    }

    private static final class Storm {
        private final String name;
        private final boolean device;
        private final Random random;
        private final TreeMap<Integer, VoteRules> rules;
        private final SimulatedVotes votes;
        private final List<String> log = new ArrayList<>();

        Storm(Rules kind, long seed) throws UnusableRulesException {
            name = kind + ", seed " + seed;
            device = kind.device();
            random = new Random(seed);
            rules = kind.of(2 + random.nextInt(6), random);
            votes = new SimulatedVotes(seed);
        }

        void blow() {
            votes.start(rules.values());
            for (int step = 0; step < STEPS; step++) {
                blast();
                check();
                arbitrate(random.nextInt(4) > 0);
            }
            calm();
        }

        /** Mostly splits, and enough calm in between for the rules to have something to lose. */
        private void blast() {
            int id = 1 + random.nextInt(rules.size());
            boolean runs = votes.running().contains(id);
            int kind = random.nextInt(20);
            if (!runs) {
                log.add("start " + id);
                votes.start(List.of(rules(id)));
            } else if (kind < 2) {
                log.add("kill " + id);
                votes.kill(List.of(id));
            } else if (kind < 3) {
                log.add("bounce " + id);
                votes.bounce(rules(id));
            } else if (kind < 4) {
                inVain();
                inVain();
                votes.formRings();
            } else if (kind < 5) {
                log.add("again " + id);
                votes.formAgain(id);
            } else if (kind < 8) {
                log.add("pass");
                votes.pass(random.nextInt(15_000));
            } else if (kind < 12) {
                split(1);
            } else {
                split(2 + random.nextInt(2));
            }
        }

        /** Rings that form anyhow, and break before they are counted. */
        private void inVain() {
            var parts = List.of(new TreeSet<Integer>(), new TreeSet<Integer>());
            votes.running().forEach(id -> parts.get(random.nextInt(2)).add(id));
            log.add("in vain " + parts);
            parts.stream().filter(part -> !part.isEmpty()).forEach(votes::formInVain);
        }

        private void split(int parts) {
            var places = new StringBuilder("split");
            for (int id : rules.keySet()) {
                int part = random.nextInt(parts);
                places.append(' ').append(part);
                votes.place(List.of(id), part);
            }
            log.add(places.toString());
            votes.formRings();
        }

        /** As {@code ffsplit}: the greatest part of at least half of the nodes gets the vote when no other has it any more. */
        private void arbitrate(boolean decides) {
            if (!device) {
                return;
            }
            var winner = votes.rings().stream()
                    .filter(ring -> 2 * ring.size() >= rules.size())
                    .max(Comparator.<Set<Integer>>comparingInt(Set::size).thenComparing(ring -> ring.contains(1)));
            log.add("vote for " + winner);
            for (var ring : votes.rings()) {
                if (winner.isEmpty() || !winner.get().equals(ring)) {
                    votes.device(ring, random.nextBoolean() ? DeviceVote.AGAINST : DeviceVote.SILENT);
                }
            }
            check();
            winner.filter(_ -> decides).ifPresent(ring -> votes.device(ring, DeviceVote.FOR));
            check();
        }

        private void check() {
            int quorate = 0;
            for (var ring : votes.rings()) {
                var verdicts = new TreeSet<Boolean>();
                ring.forEach(id -> verdicts.add(votes.count(id).quorate()));
                assertThat(verdicts)
                        .as(() -> "members agree: " + name + " " + log)
                        .hasSize(1);
                quorate += verdicts.contains(true) ? 1 : 0;
            }
            assertThat(quorate).as(() -> "quorate rings: " + name + " " + log).isLessThanOrEqualTo(1);
        }

        private void calm() {
            rules.keySet().stream()
                    .filter(id -> !votes.running().contains(id))
                    .toList()
                    .forEach(id -> votes.start(List.of(rules(id))));
            votes.place(rules.keySet(), 0);
            votes.formRings();
            check();
            arbitrate(true);
            assertThat(votes.count(1).quorate())
                    .as("quorate in the end: %s %s", name, log)
                    .isTrue();
        }

        private VoteRules rules(int id) {
            return java.util.Objects.requireNonNull(rules.get(id));
        }
    }
}
