package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.ha.control.TestCluster.Fencing;

/** What keeps a node from being removed. */
class ServicesOnNodeTest {
    @Test
    void anAbsentNodeMayRunItsServicesUntilItIsFenced() {
        var cluster = new TestCluster(3, Fencing.NONE);
        var controller = cluster.node(1).controller;
        assertThat(controller.servicesOn("n3")).containsExactly("test:3");
        cluster.node(3).exit();
        cluster.run(600);
        assertThat(controller.servicesOn("n3")).containsExactly("test:3");

        cluster.proofs.put("n3", new Ports.Proof("n1", cluster.files.version));
        assertThat(controller.servicesOn("n3")).isEmpty();
    }

    @Test
    void withoutAMajorityAnyServiceMayRunOnANodeThatIsNotAccountedFor() {
        var cluster = new TestCluster(3, Fencing.NONE, Partition.Trait.LOWERED);
        cluster.node(2).powerOff();
        cluster.node(3).powerOff();
        cluster.run(5);
        var controller = cluster.node(1).controller;
        assertThat(controller.servicesOn("n3")).containsExactly("test:1", "test:2", "test:3");

        cluster.proofs.put("n3", new Ports.Proof("n1", cluster.files.version));
        cluster.run(1);
        assertThat(controller.servicesOn("n3")).isEmpty();
    }
}
