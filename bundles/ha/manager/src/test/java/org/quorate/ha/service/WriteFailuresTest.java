package org.quorate.ha.service;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteFailuresTest {
    @Test
    void onlyAnUninterruptedSeriesReachesTheLimit() {
        var failures = new WriteFailures();
        assertThat(failures.failed(SECONDS.toNanos(5))).isZero();
        for (int second = 100; second < 130; second += 10) {
            assertThat(failures.failed(SECONDS.toNanos(second))).isLessThan(WriteFailures.LIMIT);
        }
        assertThat(failures.failed(SECONDS.toNanos(130))).isEqualTo(WriteFailures.LIMIT);
    }
}
