package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceRefusedException;

class RateLimitTest {
    private final TestNode node = new TestNode();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /** Each call stands for another master, which shares only the files. */
    private RateLimit limit(int count) {
        return new RateLimit(node.tree, count, Duration.ofMinutes(10), () -> now);
    }

    private void fence(String name) throws Exception {
        limit(2).admit(name, false);
        limit(2).confirm(name);
    }

    @Test
    void theLimitHoldsUntilTheOldestActionLeavesTheWindow() throws Exception {
        fence("n2");
        now = now.plusSeconds(300);
        fence("n2");
        assertThatThrownBy(() -> fence("n3"))
                .hasMessageContainingAll(
                        "2 fence actions in 10 min", "until 2026-01-01T00:10:00Z", "quorate fence resume");
        now = now.plusSeconds(300);
        fence("n3");
        assertThat(limit(2).status().recent()).hasSize(2);
    }

    @Test
    void anActionCountsFromItsStartAndItsRetriesDoNot() throws Exception {
        assertThat(limit(1).admit("n2", false)).isTrue();
        assertThat(limit(1).admit("n2", false)).isFalse();
        assertThat(limit(1).refusal("n2")).isEmpty();
        assertThatThrownBy(() -> limit(1).admit("n3", false)).isInstanceOf(FenceRefusedException.class);
        limit(1).cancel("n2");
        assertThat(limit(1).admit("n3", false)).isTrue();
    }

    @Test
    void theOperatorCanExceedOrClearIt() throws Exception {
        fence("n2");
        fence("n3");
        assertThat(limit(2).admit("n1", true)).isTrue();
        assertThat(limit(2).status().refusal()).contains("n2, n3, n1");
        limit(2).clear();
        assertThat(limit(2).status().refusal()).isEmpty();
    }

    @Test
    void withoutALimitNothingIsWritten() throws Exception {
        long before = node.version();
        limit(0).admit("n2", false);
        limit(0).confirm("n2");
        assertThat(node.version()).isEqualTo(before);
    }

    @Test
    void aDamagedFileOrAWrongClockDoesNotBlockFencing() throws Exception {
        node.write(RateLimit.PATH, "garbage\n2099-01-01T00:00:00Z n2 confirmed\n");
        assertThat(limit(1).admit("n3", false)).isTrue();
    }
}
