package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class KvmProbeTest {
    private final KvmProbe probe = new KvmProbe();

    @Test
    void theNextStartRepeatsAFailedProbeButNotASuccessfulOne() throws Exception {
        assertThat(probe.works(() -> false, () -> 0)).isFalse();
        assertThat(probe.works(() -> true, () -> 0)).isTrue();
        assertThat(probe.works(() -> false, () -> 0)).isTrue();
    }

    @Test
    void repeatedFailuresOnlyPauseTheProbe() throws Exception {
        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(probe.works(() -> false, () -> 0)).isFalse();
        }
        assertThat(probe.works(() -> true, () -> 1)).isFalse();
        assertThat(probe.works(() -> true, Duration.ofMinutes(5)::toNanos)).isTrue();
    }
}
