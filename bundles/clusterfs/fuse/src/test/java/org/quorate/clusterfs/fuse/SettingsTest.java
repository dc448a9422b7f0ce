package org.quorate.clusterfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SettingsTest {
    private static int threads(int readers) {
        return Settings.of(0, readers, Duration.ZERO, Duration.ZERO).readers();
    }

    @Test
    void zeroReadersMeansOnePerProcessorUpToFour() {
        assertThat(threads(0)).isEqualTo(Math.min(Runtime.getRuntime().availableProcessors(), 4));
        assertThat(threads(1)).isEqualTo(1);
        assertThat(threads(16)).isEqualTo(16);
    }
}
