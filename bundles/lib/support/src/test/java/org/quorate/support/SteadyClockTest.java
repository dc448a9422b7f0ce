package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SteadyClockTest {
    private Instant time = Instant.parse("2026-01-01T00:00:00Z");
    private long nanos = Long.MAX_VALUE - 5;
    private final SteadyClock clock = new SteadyClock(() -> time, () -> nanos);

    private void pass(Duration duration) {
        time = time.plus(duration);
        nanos += duration.toNanos();
    }

    @Test
    void theTimeCountsAfterADayDespiteSmallCorrections() {
        pass(Duration.ofHours(23));
        assertThat(clock.now()).isEmpty();
        time = time.plusSeconds(30);
        pass(Duration.ofHours(1));
        assertThat(clock.now()).contains(time);
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365})
    void aStepCountsOnlyAfterItHasLastedForADay(int days) {
        pass(Duration.ofDays(2));
        time = time.plus(Duration.ofDays(days));
        assertThat(clock.now()).isEmpty();
        pass(Duration.ofHours(23));
        assertThat(clock.now()).isEmpty();
        pass(Duration.ofHours(1));
        assertThat(clock.now()).contains(time);
    }
}
