package org.quorate.group.host;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.totem.DetectionStatus;

class DetectionLogTest {
    private final List<String> lines = new ArrayList<>();
    private final DetectionLog log = new DetectionLog((level, text) -> lines.add(level + " " + text));

    private void update(long second, long timeoutMillis, long stalledMillis, long falseExclusions) {
        long timeout = MILLISECONDS.toNanos(timeoutMillis);
        log.update(
                new DetectionStatus(timeout, timeout, MILLISECONDS.toNanos(stalledMillis), falseExclusions, 3),
                SECONDS.toNanos(second));
    }

    @Test
    void aFalseExclusionAndTheDecayAreLoggedOnce() {
        update(0, 1100, 0, 0);
        update(1, 2200, 0, 1);
        update(2, 2200, 0, 1);
        update(601, 1100, 0, 1);
        update(602, 1100, 0, 1);

        assertThat(lines)
                .containsExactly(
                        "WARNING node 3 was excluded although it was alive; the heartbeat timeout is now 2200 ms;"
                                + " check that node's load, swap and links",
                        "INFO the heartbeat timeout is back at 1100 ms");
    }

    @Test
    void constantStallsAreLoggedOnceAMinute() {
        for (int second = 0; second < 180; second++) {
            update(second, 1100, 500L * second, 0);
        }

        assertThat(lines).hasSize(3).allMatch(line -> line.startsWith("INFO this node has stalled for 1000 ms"));
    }

    @Test
    void rareStallsDoNotAddUp() {
        for (int second = 0; second < 600; second++) {
            update(second, 1100, 10L * second, 0);
        }

        assertThat(lines).isEmpty();
    }
}
