package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Reports of missing services, on a simulated clock. */
class StartupTest {
    private final Timers timers = new Timers();
    private long nowNanos;
    private boolean complete;
    private int reports;
    private final Startup startup =
            new Startup(() -> complete, (delay, task) -> timers.schedule(nowNanos + delay.toNanos(), task));

    @Test
    void aSlowStartupDelaysTheReportUntilShortlyAfterItsEnd() {
        startup.afterwards(() -> reports++);
        advanceSeconds(600);
        assertThat(reports).isZero();
        complete = true;
        advanceSeconds(2);
        assertThat(reports).as("during the grace period").isZero();
        advanceSeconds(2);
        assertThat(reports).isOne();
        advanceSeconds(600);
        assertThat(reports).isOne();
    }

    @Test
    void aBundleThatIsRestartedLaterReportsAfterTheGracePeriod() {
        complete = true;
        startup.afterwards(() -> reports++);
        advanceSeconds(3);
        assertThat(reports).isOne();
    }

    @Test
    void aFrameworkThatStopsDuringTheGracePeriodReportsNothing() {
        complete = true;
        startup.afterwards(() -> reports++);
        complete = false;
        advanceSeconds(600);
        assertThat(reports).isZero();
    }

    private void advanceSeconds(int seconds) {
        for (int step = 0; step < seconds * 10; step++) {
            nowNanos += Duration.ofMillis(100).toNanos();
            timers.expire(nowNanos, _ -> {});
        }
    }
}
