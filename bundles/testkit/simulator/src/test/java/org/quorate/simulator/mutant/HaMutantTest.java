package org.quorate.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulator.ha.HaFault;
import org.quorate.simulator.ha.HaInvariant;
import org.quorate.simulator.ha.HaPlan;
import org.quorate.simulator.ha.HaSimulator;
import org.quorate.simulator.ha.Layout;

/** Reverts safety measures of the HA and fencing cores in their byte code. The simulation must notice each. */
@Tag("slow")
class HaMutantTest {
    private static final int SEEDS = 600;
    private static final int SECONDS = 300;

    private static final Edit NO_STARTUP_FENCING = Edit.body(
            "ha.control.StartupFencing",
            "unaccounted",
            code -> code.invokestatic(ConstantDescs.CD_List, "of", MethodTypeDesc.of(ConstantDescs.CD_List), true)
                    .areturn());

    /** With two_node, the start rule is a second defence against the same faults, so it is reverted too. */
    private static final Edit NO_FENCING_OF_UNSEEN_NODES = Edit.body(
            "ha.control.StartRule", "needsDevice", code -> code.iconst_0().ireturn());

    static Stream<Arguments> mutants() {
        return Stream.of(
                argumentSet(
                        "no startup fencing with two_node",
                        NO_STARTUP_FENCING,
                        "TWO_NODE",
                        "BROKEN_LINK",
                        HaInvariant.ONE_NODE,
                        8),
                argumentSet(
                        "no startup fencing with a quorum device",
                        NO_STARTUP_FENCING,
                        "QDEVICE",
                        "BROKEN_LINK,POWER_LOSS",
                        HaInvariant.ONE_NODE,
                        431),
                argumentSet(
                        "no startup fencing with lowered expected votes",
                        NO_STARTUP_FENCING,
                        "MAJORITY",
                        "BROKEN_LINK,EXPECTED_VOTES,OPERATOR",
                        HaInvariant.ONE_NODE,
                        14),
                argumentSet(
                        "a restarted process trusts what its predecessor knew about absent nodes",
                        Edit.call(
                                "ha.control.StartupFencing",
                                "<init>",
                                "forEach",
                                (code, call) -> code.with(call)
                                        .aload(0)
                                        .getfield(
                                                ClassDesc.of("org.quorate.ha.control.StartupFencing"),
                                                "down",
                                                ConstantDescs.CD_Set)
                                        .aload(1)
                                        .aload(2)
                                        .invokestatic(
                                                ClassDesc.of(HaReverts.class.getName()),
                                                "inheritDown",
                                                HaReverts.INHERIT_DOWN)),
                        "TWO_NODE",
                        "STAGGERED_RESTART",
                        HaInvariant.ONE_NODE,
                        1),
                argumentSet(
                        "fenced nodes are always switched on again",
                        Edit.body(
                                "ha.control.Partition",
                                "mayRebootOthers",
                                code -> code.iconst_1().ireturn()),
                        "TWO_NODE",
                        "BROKEN_LINK",
                        HaInvariant.NO_FENCE_LOOP,
                        16),
                argumentSet(
                        "lowered expected votes renew the lease",
                        Edit.answer("ha.control.Controller", "renewLease", "isExclusive", 1),
                        "WATCHDOG",
                        "BROKEN_LINK,EXPECTED_VOTES",
                        HaInvariant.ONE_NODE,
                        14),
                argumentSet(
                        "a node without its watchdog starts services",
                        Edit.body(
                                "ha.control.StartGate",
                                "withWatchdogProblem",
                                code -> code.aload(0).areturn()),
                        "WATCHDOG",
                        "MISSING_WATCHDOG,OPERATOR",
                        HaInvariant.GUARDED_START,
                        1),
                argumentSet(
                        "no stop after a start that fails with exit code 2 to 6",
                        Edit.call(
                                "ha.manager.LocalState",
                                "started",
                                "refusing",
                                (code, _) -> code.pop()
                                        .invokestatic(
                                                ClassDesc.of(HaReverts.class.getName()),
                                                "withoutStop",
                                                MethodTypeDesc.of(HaReverts.STATE, HaReverts.STATE))),
                        "MAJORITY",
                        "FAILED_START,SERVICE_CRASH",
                        HaInvariant.ONE_NODE,
                        36),
                argumentSet(
                        "a failed stop is retried forever",
                        Edit.answer("ha.manager.Manager", "failedStop", "isOnline", 0),
                        "MAJORITY",
                        "FAILED_STOP,SERVICE_CRASH",
                        HaInvariant.FAILED_STOP_IS_SHOWN,
                        15),
                argumentSet(
                        "a rule with a typo is dropped",
                        Edit.body(
                                "ha.config.EffectiveRules",
                                "isDisabled",
                                code -> code.iconst_1().ireturn()),
                        "MAJORITY",
                        "RULES_TYPO,RESTART,POWER_LOSS",
                        HaInvariant.STRICT_RULES,
                        21),
                argumentSet(
                        "a separated node manages the old cluster's services",
                        Edit.body(
                                "ha.control.Ownership",
                                "isOurs",
                                code -> code.iconst_1().ireturn()),
                        "MAJORITY",
                        "SEPARATE",
                        HaInvariant.ONE_NODE,
                        1),
                argumentSet(
                        "a fence device is believed without asking for the power state",
                        Edit.answer("fence.sequence.PowerSequence", "answered", "confirms", 1),
                        "MAJORITY",
                        "BROKEN_LINK,FENCE_DEVICE",
                        HaInvariant.ONE_NODE,
                        42));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFoundAndTheSameSeedPassesWithoutTheDefect(
            Edit edit, String layout, String faults, HaInvariant violated, int knownSeed) throws Exception {
        var edits = layout.equals("TWO_NODE") && violated == HaInvariant.ONE_NODE
                ? List.of(edit, NO_FENCING_OF_UNSEEN_NODES)
                : List.of(edit);
        long seed = (Long)
                new MutantLoader(edits).call(HaMutantTest.class, "hunt", layout, faults, violated.name(), knownSeed);
        System.out.println("planted in " + edit.type() + "." + edit.method() + ", found by seed " + seed);
        assertThat(seed).as("first seed that violates %s", violated).isPositive();
        assertThat(HaSimulator.run(plan(seed, layout, faults)).failure()).isEmpty();
    }

    private static HaPlan plan(long seed, String layout, String faults) {
        var classes = Arrays.stream(faults.split(",")).map(HaFault::valueOf).collect(Collectors.toSet());
        return new HaPlan(seed, SECONDS, Layout.valueOf(layout), classes);
    }

    /** Returns a seed that violates the invariant, or 0; the search begins at a known one. Runs in the mutant's class loader, so it takes names. */
    static long hunt(String layout, String faults, String invariant, int knownSeed) {
        for (int i = 0; i < SEEDS; i++) {
            long seed = (knownSeed - 1 + i) % SEEDS + 1;
            var failure = HaSimulator.run(plan(seed, layout, faults)).failure();
            if (failure.isPresent() && failure.get().invariant().name().equals(invariant)) {
                return seed;
            }
        }
        return 0;
    }
}
