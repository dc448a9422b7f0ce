package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecoveryStallTest {
    @Test
    void aTokenThatFallsBelowTheFinalNumberCountsAsAStall() {
        var recovery = new Recovery();
        recovery.begin();
        recovery.visited(false, 10, 3);
        recovery.visited(false, 10, 3);
        assertThat(recovery.standstill()).isZero();

        for (int i = 0; i < 5; i++) {
            recovery.visited(false, 3, 3);
        }

        assertThat(recovery.finished()).isFalse();
        assertThat(recovery.standstill()).isEqualTo(4);
    }
}
