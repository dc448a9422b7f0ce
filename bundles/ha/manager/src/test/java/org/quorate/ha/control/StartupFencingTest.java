package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.ha.control.TestCluster.Fencing;

class StartupFencingTest {
    /** The absent node may consider the restarted one down, and would then start services without fencing it. */
    @Test
    void aRestartedMemberEndsTheRelianceOnHavingSeenAnAbsentNode() {
        var cluster = new TestCluster(4, Fencing.NONE, Partition.Trait.SHRINKING);
        cluster.node(4).powerOff();
        cluster.run(10);
        assertThat(cluster.node(1).controller.awaitsStartupFencing()).isFalse();

        cluster.node(3).startProcess();
        cluster.add("test:new");
        cluster.run(60);
        assertThat(cluster.hosts("test:new")).isEmpty();
        assertThat(cluster.node(1).controller.status().problem()).contains("quorate fence ack n4");

        cluster.proofs.put("n4", new Ports.Proof("n1", cluster.files.version));
        cluster.run(30);
        assertThat(cluster.hosts("test:new")).hasSize(1);
    }
}
