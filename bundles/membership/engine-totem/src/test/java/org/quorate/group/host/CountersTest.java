package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CountersTest {
    @Test
    void aRotationIsCountedForEachTimeWithinWhichItWas() {
        var counters = new Counters();
        for (long millis : new long[] {1, 2, 5, 30, 500}) {
            counters.rotated(TimeUnit.MILLISECONDS.toNanos(millis));
        }
        assertThat(counters.snapshot())
                .containsEntry("token_rotations", 5L)
                .containsEntry("token_rotations_total_ns", 538_000_000L)
                .containsEntry("token_rotations_le_1ms", 1L)
                .containsEntry("token_rotations_le_5ms", 3L)
                .containsEntry("token_rotations_le_25ms", 3L)
                .containsEntry("token_rotations_le_125ms", 4L);
    }
}
