package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StallProbeTest {
    private long nanos;
    private long warmUpNanos;

    /** Runs attempts on a simulated clock. A negative duration in seconds stands for an attempt that fails. */
    private double longest(Integer... seconds) throws Exception {
        var attempts = new ArrayDeque<>(List.of(seconds));
        return StallProbe.longest(
                () -> {
                    int attempt = attempts.remove();
                    nanos += TimeUnit.SECONDS.toNanos(Math.abs(attempt));
                    if (attempt < 0) {
                        throw new IOException("Device or resource busy");
                    }
                },
                () -> nanos += TimeUnit.MILLISECONDS.toNanos(500),
                () -> nanos > warmUpNanos,
                attempts::isEmpty,
                () -> nanos);
    }

    @Test
    void reportsTheLongestWriteWithoutThePauses() throws Exception {
        assertThat(longest(1, 4, 2)).isEqualTo(4);
    }

    @Test
    void ignoresWritesThatCompleteDuringTheWarmUp() throws Exception {
        warmUpNanos = TimeUnit.SECONDS.toNanos(10);
        assertThat(longest(9, 3, 1)).isEqualTo(3);
    }

    @Test
    void aFailedWriteCountsUntilItsRepetitionSucceeds() throws Exception {
        assertThat(longest(1, -10, 3, 1)).isEqualTo(13.5);
    }

    @Test
    void aWriteThatKeepsFailingIsAnError() {
        assertThatThrownBy(() -> longest(-100, -100, 1)).hasMessageContaining("busy");
    }

    @Test
    void eachMountHasItsOwnFile(@TempDir Path directory) throws Exception {
        try (var probe = new StallProbe(List.of(directory, directory))) {
            probe.finish();
        }
        assertThat(directory.resolve("bench-stall0")).hasSize(200);
        assertThat(directory.resolve("bench-stall1")).hasSize(200);
    }
}
