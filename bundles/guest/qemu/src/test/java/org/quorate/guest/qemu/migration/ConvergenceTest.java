package org.quorate.guest.qemu.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConvergenceTest {
    @Test
    void theDowntimeLimitStopsAtTwoSecondsAndThenTheMigrationFails() {
        var convergence = new Convergence(100);
        var limits = new ArrayList<Long>();
        assertThatThrownBy(() -> {
                    for (int pass = 1; pass < 100; pass++) {
                        if (convergence.advance(pass)) {
                            limits.add(convergence.downtimeMillis());
                        }
                    }
                })
                .hasMessageContainingAll("faster than it can be sent", "2000 ms", "bwlimit");
        assertThat(limits).containsExactly(200L, 400L, 800L, 1600L, 2000L);
    }

    @Test
    void aLongPassIsNotAFailureToConverge() throws IOException {
        var convergence = new Convergence(100);
        for (int report = 0; report < 10_000; report++) {
            assertThat(convergence.advance(1)).isFalse();
        }
    }

    @Test
    void aLargerConfiguredLimitIsKept() throws IOException {
        var convergence = new Convergence(5000);
        for (int pass = 1; pass < 20; pass++) {
            convergence.advance(pass);
        }
        assertThat(convergence.downtimeMillis()).isEqualTo(5000);
    }

    @Test
    void onlyAMirrorThatCopiesWithoutCatchingUpFails() {
        int reports = 2 * Backlog.MAX_REPORTS;
        var slow = new Backlog();
        assertThat(IntStream.range(1, reports)).allMatch(report -> slow.shrinks(2L * report, reports + report));
        var zeroing = new Backlog();
        assertThat(IntStream.range(1, reports)).allMatch(_ -> zeroing.shrinks(0, 100));
        var overtaken = new Backlog();
        assertThat(IntStream.range(1, reports)
                        .filter(report -> !overtaken.shrinks(report, 100 + report))
                        .findFirst())
                .hasValue(Backlog.MAX_REPORTS + 1);
    }
}
