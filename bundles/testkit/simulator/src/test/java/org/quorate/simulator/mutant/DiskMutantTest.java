package org.quorate.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulator.disk.DiskRun;

/** Removes safety measures from the lease protocol of the quorum disk. The simulation must notice each. */
@Tag("slow")
class DiskMutantTest {
    private static final int SEEDS = 1000;
    private static final String PROTOCOL = "quorum.disk.lease.LeaseProtocol";

    /** The local variable of the parameter {@code finished} of {@code read}. */
    private static final int FINISHED = 5;

    static Stream<Arguments> mutants() {
        return Stream.of(
                argumentSet(
                        "the winner does not wait for the claims of others",
                        Edit.answer(PROTOCOL, "contest", "rivalClaims", 0),
                        "PARTITION,PAUSE,HEURISTICS"),
                argumentSet(
                        "the lease starts when a slow round ends",
                        Edit.call(
                                PROTOCOL,
                                "read",
                                "started",
                                (code, _) -> code.pop().lload(FINISHED)),
                        "PARTITION,SLOW_DISK"),
                argumentSet(
                        "the wait ignores clock drift and the timeouts of other nodes",
                        Edit.body(
                                PROTOCOL,
                                "waitMillis",
                                code -> code.loadConstant(4000L).lreturn()),
                        "PARTITION,LOST_DISK"),
                argumentSet(
                        "a node trusts a disk that it has not seen others use",
                        Edit.answer(PROTOCOL, "exclusion", "isSufficient", 1),
                        "PARTITION,RESTART,COPIED_DISK"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFoundAndTheSameSeedsPassWithoutTheDefect(Edit edit, String faults) throws Exception {
        long seed = (Long) new MutantLoader(List.of(edit)).call(DiskRun.class, "hunt", faults, SEEDS);
        System.out.println("planted in " + edit.method() + ", found by seed " + seed);
        assertThat(seed).as("first seed with two quorate sides").isPositive();
        assertThat(DiskRun.hunt(faults, (int) seed)).isZero();
    }
}
