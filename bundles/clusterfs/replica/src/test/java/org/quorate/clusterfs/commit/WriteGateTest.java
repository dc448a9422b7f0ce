package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.commit.WriteGate.Step;

class WriteGateTest {
    private final WriteGate gate = new WriteGate();

    @Test
    void aNodeWaitsForOtherMembersOnceAfterEachJoin() {
        assertThat(gate.synced(false, false)).isEqualTo(Step.WAIT_FOR_MEMBERS);
        assertThat(gate.timedOut(false)).isEqualTo(Step.SEND);
        assertThat(gate.synced(false, false)).isEqualTo(Step.SEND);
        gate.left();
        assertThat(gate.synced(false, false)).isEqualTo(Step.WAIT_FOR_MEMBERS);
    }

    @Test
    void changesAreHeldUntilTheGroupHasTheCopiesOfAMajority() {
        assertThat(gate.synced(true, true)).isEqualTo(Step.HOLD);
        assertThat(gate.synced(false, false)).isEqualTo(Step.SEND);
    }
}
