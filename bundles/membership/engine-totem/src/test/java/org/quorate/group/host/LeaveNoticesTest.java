package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.totem.frame.Join;

class LeaveNoticesTest {
    private final LeaveNotices leaves = new LeaveNotices();

    @Test
    void aNodeHasLeftUntilItJoinsAgain() {
        leaves.observe(new Join(Join.LEAVE, 2, List.of(1, 3), List.of(3, 2), 8));
        leaves.observe(new Join(1, 1, List.of(1, 2, 3), List.of(2, 3), 8));
        assertThat(leaves.hasLeft(2)).isTrue();
        leaves.observe(new Join(2, 2, List.of(2), List.of(), 8));
        assertThat(leaves.hasLeft(2)).isFalse();
    }

    @Test
    void aFailedNodeHasNotLeft() {
        leaves.observe(new Join(1, 1, List.of(1, 2, 3), List.of(3), 8));
        leaves.observe(new Join(Join.LEAVE, 2, List.of(1, 3), List.of(3, 2), 8));
        assertThat(leaves.hasLeft(3)).isFalse();
    }
}
