package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.control.TestCluster.Fencing;

class ChangedAddressesTest {
    private final TestCluster cluster = new TestCluster(3, Fencing.DEVICES);

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aNodeThatFailsDuringAMoveHasTheStartupDelay(int id) {
        cluster.addressesChanged = OptionalLong.of(cluster.node(3).nanos());
        cluster.run(2);
        cluster.node(id).leave();
        cluster.run(170);
        assertThat(cluster.fenceCalls).isEmpty();
        cluster.run(20);
        assertThat(cluster.fenceCalls).containsExactly("reboot n" + id);
    }

    @Test
    void aLaterFailureHasTheUsualDelay() {
        cluster.addressesChanged = OptionalLong.of(cluster.node(3).nanos());
        cluster.run(70);
        cluster.node(2).leave();
        cluster.run(25);
        assertThat(cluster.fenceCalls).containsExactly("reboot n2");
    }
}
