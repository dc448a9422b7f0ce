package org.quorate.clusterfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BusyPollTest {
    private final AtomicLong micros = new AtomicLong(-1_000_000);
    private final BusyPoll polling = polling(100);

    @Test
    void itEndsWithARequest() {
        var looks = new AtomicInteger();
        polling.await(() -> looks.incrementAndGet() == 3, false);
        assertThat(looks).hasValue(3);
    }

    @Test
    void withoutARequestItEndsAtItsLimit() {
        assertThat(looksInVain(polling, 10)).isEqualTo(10);
        assertThat(looksInVain(polling, 25)).isEqualTo(4);
        assertThat(looksInVain(polling(0), 10)).isZero();
    }

    @Test
    void afterOthersKeptTheProcessorNobodyPollsForTwentyTimesAsLong() {
        looksInVain(polling, 3000);
        micros.addAndGet(59_999);
        assertThat(looksInVain(polling, 10)).isZero();
        micros.incrementAndGet();
        assertThat(looksInVain(polling, 10)).isPositive();
    }

    @Test
    void itDoesNotPollDuringAChange() {
        assertThat(looksInVain(polling, 10, true)).isZero();
    }

    @Test
    void aQuietTimeBeforeExcusesSomeMillisecondsButNoMore() {
        micros.addAndGet(60_000_000);
        looksInVain(polling, 15_000);
        assertThat(looksInVain(polling, 10)).isPositive();
        looksInVain(polling, 15_000);
        assertThat(looksInVain(polling, 10)).isZero();
    }

    @Test
    void aProcessThatStoodStillPollsAgainAfterTenSeconds() {
        looksInVain(polling, 600_000_000);
        micros.addAndGet(10_000_000);
        assertThat(looksInVain(polling, 10)).isPositive();
    }

    private BusyPoll polling(long limitMicros) {
        return new BusyPoll(Duration.ofNanos(1000 * limitMicros), () -> 1000 * micros.get());
    }

    private int looksInVain(BusyPoll by, long microsEach) {
        return looksInVain(by, microsEach, false);
    }

    private int looksInVain(BusyPoll by, long microsEach, boolean changing) {
        var looks = new AtomicInteger();
        by.await(
                () -> {
                    looks.incrementAndGet();
                    micros.addAndGet(microsEach);
                    return false;
                },
                changing);
        return looks.get();
    }
}
