package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PromisesTest {
    private final Object listener = new Object();
    private long now;
    private final Promises promises = new Promises(() -> now);

    PromisesTest() {
        promises.add(listener, true);
    }

    private void call(Duration time, int times) {
        for (int call = 0; call < times; call++) {
            promises.call(listener, () -> now += time.toNanos());
        }
    }

    @Test
    void whoHoldsUpTheRingAgainAndAgainIsKeptFromIt() {
        promises.begin();
        call(Duration.ofMillis(20), 13);
        assertThat(promises.areKept()).isTrue();
        call(Duration.ofMillis(20), 1);
        assertThat(promises.areKept()).isFalse();
        promises.forget(listener);
        assertThat(promises.areKept()).isTrue();
        call(Duration.ofMillis(20), 20); // the last calls of one who has gone
        assertThat(promises.areKept()).isTrue();
    }

    @Test
    void aMachineThatStandsStillNowAndThenIsNobodysFault() {
        promises.begin();
        for (int stall = 0; stall < 10; stall++) {
            call(Duration.ofMinutes(5), 1);
            call(Duration.ofNanos(1000), 100);
        }
        assertThat(promises.areKept()).isTrue();
    }

    @Test
    void onOtherThreadsTheyMayTakeTheirTime() {
        promises.begin();
        promises.end();
        call(Duration.ofSeconds(1), 10);
        assertThat(promises.areKept()).isTrue();
    }
}
