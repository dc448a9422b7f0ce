package org.quorate.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.node.NodeIdentity;
import org.quorate.ring.LinkMatrix;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.ring.LinkMatrix.Telling;

class LatencyCheckTest {
    private static final Cell SLOW_AT_THE_PEER = new Cell(2, 0, true, true, true, true, 1500, 900_000_000, 0, 0);

    private List<Cell> cells = List.of();
    private final LatencyCheck check = new LatencyCheck(
            () -> new LinkMatrix(
                    List.of(
                            new Row(1, "n1", Telling.TELLS, List.of(SLOW_AT_THE_PEER)),
                            new Row(2, "n2", Telling.TELLS, cells)),
                    List.of()),
            new NodeIdentity(2, "n2"));

    private static Cell cell(int link, boolean connected, long millis) {
        return new Cell(1, link, connected, true, link == 0, true, 1500, millis * 1_000_000, 0, 0);
    }

    private List<String> at(int seconds, Cell... reported) {
        cells = List.of(reported);
        return check.check(Duration.ofSeconds(seconds).toNanos()).stream()
                .map(finding -> finding.severity() + " " + finding.message())
                .toList();
    }

    @Test
    void aLinkThatStaysSlowIsReportedUntilItRecovers() {
        assertThat(at(0, cell(0, true, 2080), cell(1, true, 6))).isEmpty();
        assertThat(at(60, cell(0, true, 2080), cell(1, true, 6)))
                .containsExactly(
                        "WARNING the round trip on link 0 to n1 exceeds 5 ms",
                        "WARNING the round trip on link 1 to n1 exceeds 5 ms");
        assertThat(at(62, cell(0, true, 5), cell(1, false, 6))).isEmpty();
    }

    @Test
    void burstsAreNotReported() {
        for (int seconds = 0; seconds < 600; seconds += 2) {
            assertThat(at(seconds, cell(0, true, seconds % 50 == 0 ? 1 : 900))).isEmpty();
        }
    }
}
