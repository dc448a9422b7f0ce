package org.quorate.netcheck.probe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PathSizeTest {
    private static final long TURN_NANOS = 20_000_000;
    private static final int SMALL_BYTES = 300;

    private long nowNanos;

    private int next(PathSize path) {
        nowNanos += TURN_NANOS;
        return path.next(nowNanos);
    }

    /** Returns the turns of a search in which each packet up to that size arrives and is reported at once. */
    private int search(PathSize path, int size, int loseFirst) {
        int turns = 0;
        int lost = 0;
        while (!path.found()) {
            int sent = next(path);
            boolean arrives = sent > 0 && sent <= size && lost++ >= loseFirst;
            path.reported(arrives ? sent : path.known(), nowNanos);
            turns++;
        }
        return turns;
    }

    @Test
    void theWholeIsTriedFirst() {
        var path = new PathSize(1500);
        assertThat(search(path, 9000, 0)).isEqualTo(1);
        assertThat(path.known()).isEqualTo(1500);
    }

    @Test
    void whatIsBetweenIsFoundToTheByte() {
        for (int size = 576; size <= 9000; size += 101) {
            var path = new PathSize(9000);
            assertThat(search(path, size, 0)).isLessThan(150);
            assertThat(Math.max(576, path.known())).isEqualTo(size);
        }
    }

    @Test
    void oneThatIsLostIsTriedAgain() {
        var path = new PathSize(1500);
        search(path, 1500, 2);
        assertThat(path.known()).isEqualTo(1500);
    }

    @Test
    void aReportThatComesLateCounts() {
        var path = new PathSize(1500);
        search(path, 0, 0);
        assertThat(path.known()).isZero();
        path.reported(1500, nowNanos);
        assertThat(path.known()).isEqualTo(1500);
        assertThat(path.found()).isTrue();
    }

    @Test
    void aLateArrivalReopensTheSearch() {
        var path = new PathSize(1500);
        search(path, 0, 0);
        path.reported(1037, nowNanos);
        search(path, 1400, 0);
        assertThat(path.known()).isEqualTo(1400);
    }

    @Test
    void aSizeIsTooLargeOnlyAfterALaterPacketHasArrived() {
        var path = new PathSize(1500);
        assertThat(new int[] {next(path), next(path), next(path)}).containsOnly(1500);
        long lastTryNanos = nowNanos;
        for (int turn = 0; turn < 100; turn++) {
            path.reported(SMALL_BYTES, lastTryNanos - 1);
            assertThat(next(path)).isZero();
        }
        path.reported(SMALL_BYTES, nowNanos);
        assertThat(next(path)).isBetween(576, 1499);
    }

    @Test
    void whatTheSystemRefusesIsNotTriedAgain() {
        var path = new PathSize(1500);
        assertThat(next(path)).isEqualTo(1500);
        path.refused(1500);
        assertThat(next(path)).isLessThan(1500);
    }
}
