package org.quorate.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.Plan;
import org.quorate.simulator.Simulator;
import org.quorate.simulator.ha.HaFault;
import org.quorate.simulator.ha.HaPlan;
import org.quorate.simulator.ha.HaSimulator;
import org.quorate.simulator.ha.Layout;

/** Reverts each measure for partitions without a majority and for old copies. A seed must show the fault that the measure prevents. */
@Tag("slow")
class OldCopyMutantTest {
    private static final int SEEDS = 600;

    /** In place of a layout: two nodes without HA. */
    private static final String WITHOUT_HA = "";

    static Stream<Arguments> mutants() {
        return Stream.of(
                argumentSet(
                        "an onboot guest starts as soon as there is quorum",
                        Edit.body(
                                "ha.control.StartRule",
                                "demandStart",
                                code -> code.ldc("").areturn()),
                        "QDEVICE",
                        "ONBOOT_GUEST,POWER_LOSS,POWER_FAILURE",
                        "CURRENT_COPY",
                        18),
                argumentSet(
                        "a majority fences no unseen node after a cold start",
                        Edit.body(
                                "ha.control.StartRule",
                                "needsDevice",
                                code -> code.iconst_0().ireturn()),
                        "MAJORITY",
                        "EXPECTED_VOTES",
                        "ONE_NODE",
                        1),
                argumentSet(
                        "a node without votes keeps the lowered expected votes",
                        Edit.call("quorum.votes.VoteQuorum", "begin", "max", (code, _) -> code.pop()),
                        WITHOUT_HA,
                        "FORCED_QUORUM",
                        "I1",
                        88),
                argumentSet(
                        "a restored node replays its old branch",
                        Edit.body(
                                "clusterfs.merge.BranchLog",
                                "shared",
                                code -> code.lconst_0().lreturn()),
                        "QDEVICE",
                        "OLD_IMAGE,POWER_LOSS",
                        "I24",
                        210),
                argumentSet(
                        "a fencing record outlasts later work",
                        Edit.body(
                                "clusterfs.replica.Election",
                                "hasEvidence",
                                code -> code.iconst_0().ireturn()),
                        "MAJORITY",
                        "EXPECTED_VOTES,POWER_FAILURE",
                        "NEWER_COPY_WINS",
                        13),
                argumentSet(
                        "the release of a lock is lost with the copy",
                        Edit.body("clusterfs.replica.ReturnedLocks", "adopting", code -> code.return_()),
                        "QDEVICE_WATCHDOG",
                        "BROKEN_LINK,DEVICE_VOTE",
                        "I25",
                        120),
                argumentSet(
                        "a member with a slow disk stays",
                        Edit.answer("clusterfs.replica.Durability", "pollStore", "allMatch", 0),
                        "QDEVICE_WATCHDOG",
                        "SLOW_DISK",
                        "keeps waiting for a sick node",
                        22),
                argumentSet(
                        "a half does not evict a member that loses large packets",
                        Edit.body(
                                "totem.quarantine.HalfContest",
                                "isWon",
                                code -> code.iconst_0().ireturn()),
                        "QDEVICE_WATCHDOG",
                        "PACKET_SIZE",
                        "PROGRESS",
                        1),
                argumentSet(
                        "an evicted half asks for the device's vote",
                        Edit.body(
                                "totem.quarantine.Quarantined",
                                "barsFromDevice",
                                code -> code.iconst_0().ireturn()),
                        "QDEVICE_WATCHDOG",
                        "PACKET_SIZE",
                        "PROGRESS",
                        1),
                argumentSet(
                        "a replica that has missed changes waits when quorum returns",
                        Edit.answer("clusterfs.replica.Synchronization", "timedOut", "rejoin", 0),
                        "QDEVICE",
                        "POWER_LOSS",
                        "still waits for it",
                        9));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFoundAndTheSameSeedPassesWithoutTheDefect(
            Edit edit, String layout, String faults, String violation, int knownSeed) throws Exception {
        long seed = (Long) new MutantLoader(List.of(edit))
                .call(OldCopyMutantTest.class, "hunt", layout, faults, violation, knownSeed);
        System.out.println("planted in " + edit.type() + "." + edit.method() + ", found by seed " + seed);
        assertThat(seed).as("first seed that shows %s", violation).isPositive();
        assertThat(failure(seed, layout, faults)).isEmpty();
    }

    private static String failure(long seed, String layout, String faults) {
        var names = Stream.of(faults.split(","));
        var failure = layout.equals(WITHOUT_HA)
                ? Simulator.run(Plan.of(seed, 120)
                                .withNodes(2)
                                .withFaults(names.map(FaultClass::valueOf).collect(Collectors.toSet())))
                        .failure()
                : HaSimulator.run(new HaPlan(
                                seed,
                                300,
                                Layout.valueOf(layout),
                                names.map(HaFault::valueOf).collect(Collectors.toSet())))
                        .failure();
        return failure.map(Object::toString).orElse("");
    }

    /** Returns a seed that shows the violation, or 0; the search begins at a known one. Runs in the mutant's class loader. */
    static long hunt(String layout, String faults, String violation, int knownSeed) {
        var pattern = Pattern.compile("\\b" + violation + "\\b");
        return LongStream.range(0, SEEDS)
                .map(i -> (knownSeed - 1 + i) % SEEDS + 1)
                .filter(seed -> pattern.matcher(failure(seed, layout, faults)).find())
                .findFirst()
                .orElse(0);
    }
}
