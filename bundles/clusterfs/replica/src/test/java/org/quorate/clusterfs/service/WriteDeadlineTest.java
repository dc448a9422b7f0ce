package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WriteDeadlineTest {
    private static long millis(WriteDeadline deadline) {
        return Duration.ofNanos(deadline.nanos()).toMillis();
    }

    @Test
    void theDefaultFollowsEachChangeOfTheTimers() {
        var deadline = new WriteDeadline(WriteDeadline.AUTOMATIC);
        assertThat(millis(deadline)).isEqualTo(10_000);
        deadline.follow(new Configured(16));
        assertThat(millis(deadline)).isEqualTo(12_100 + 14_520 + 2_000);
        deadline.follow(new Configured(2, "token: 20000\nconsensus: 30000"));
        assertThat(millis(deadline)).isEqualTo(52_000);
        deadline.follow(new Configured(2, "token: 1000"));
        assertThat(millis(deadline)).isEqualTo(10_000);
    }

    @Test
    void aNegativeValueSelectsTheDefault() {
        assertThat(millis(new WriteDeadline(-1))).isEqualTo(10_000);
    }

    @Test
    void anExplicitValueStaysFixed() {
        var deadline = new WriteDeadline(10_000);
        deadline.follow(new Configured(16));
        assertThat(millis(deadline)).isEqualTo(10_000);
    }

    @Test
    void anExplicitValueIsAtLeast100Milliseconds() {
        assertThat(millis(new WriteDeadline(1))).isEqualTo(100);
    }
}
