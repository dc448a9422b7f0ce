package org.quorate.fence.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceLimit;

class CommandTextTest {
    @Test
    void resumeSaysWhenHaRetries() {
        assertThat(AdministrationText.resumed(new FenceLimit(2, Duration.ofMinutes(10), List.of(), "")))
                .contains("0 of 2", "HA retries a refused fence within 30 s");
    }
}
