package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.control.TestCluster.Fencing;
import org.quorate.tree.AbsentNode;

class FenceLoopTest {
    /** All members restart while the last node is absent, so that a new service waits for its device. */
    @ParameterizedTest
    @CsvSource({
        "2, DEVICES, false, reboot n2",
        "2, DEVICES, true, off n2",
        "2, BOTH, true, off n2",
        "3, DEVICES, true, reboot n3",
        "4, DEVICES, true, reboot n4"
    })
    void onlyAHalfLeavesANodeOffThatItFencesAgain(int size, Fencing fencing, boolean fencedBefore, String call) {
        var cluster = new TestCluster(size, fencing, Partition.Trait.DEVICE_VOTE);
        cluster.node(size).powerOff();
        cluster.run(120);
        assertThat(cluster.fenceCalls).containsExactly("reboot n" + size);

        cluster.fenceCalls.clear();
        cluster.absent.add(new AbsentNode(size, "n" + size, false, true, fencedBefore));
        for (int id = 1; id < size; id++) {
            cluster.node(id).startProcess();
        }
        cluster.add("test:new");
        cluster.run(360);

        assertThat(cluster.fenceCalls).containsOnly(call);
    }
}
