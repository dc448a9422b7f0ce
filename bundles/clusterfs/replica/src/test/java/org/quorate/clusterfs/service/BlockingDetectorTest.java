package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BlockingDetectorTest {
    private final Object listener = new Object();
    private long now;
    private final BlockingDetector blockingDetector = new BlockingDetector(() -> now);

    BlockingDetectorTest() {
        blockingDetector.add(listener, true);
    }

    private void call(Duration time, int times) {
        for (int call = 0; call < times; call++) {
            blockingDetector.call(listener, () -> now += time.toNanos());
        }
    }

    @Test
    void whoHoldsUpTheRingAgainAndAgainIsKeptFromIt() {
        blockingDetector.begin();
        call(Duration.ofMillis(20), 13);
        assertThat(blockingDetector.allNonBlocking()).isTrue();
        call(Duration.ofMillis(20), 1);
        assertThat(blockingDetector.allNonBlocking()).isFalse();
        blockingDetector.remove(listener);
        assertThat(blockingDetector.allNonBlocking()).isTrue();
        call(Duration.ofMillis(20), 20); // the last calls of one who has gone
        assertThat(blockingDetector.allNonBlocking()).isTrue();
    }

    @Test
    void aMachineThatStandsStillNowAndThenIsNobodysFault() {
        blockingDetector.begin();
        for (int stall = 0; stall < 10; stall++) {
            call(Duration.ofMinutes(5), 1);
            call(Duration.ofNanos(1000), 100);
        }
        assertThat(blockingDetector.allNonBlocking()).isTrue();
    }

    @Test
    void onOtherThreadsTheyMayTakeTheirTime() {
        blockingDetector.begin();
        blockingDetector.end();
        call(Duration.ofSeconds(1), 10);
        assertThat(blockingDetector.allNonBlocking()).isTrue();
    }
}
