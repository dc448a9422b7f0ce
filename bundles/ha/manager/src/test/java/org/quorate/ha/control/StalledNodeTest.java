package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.ha.HaNode;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.TestCluster.Fencing;

/** A node stays in the ring while its HA logic makes no progress. */
class StalledNodeTest {
    @Test
    void aMasterWithAFrozenDiskLosesTheRoleUntilItCanWriteAgain() {
        var cluster = new TestCluster(5, Fencing.DEVICES);
        cluster.node(1).store.frozen = true;
        cluster.node(5).powerOff();
        cluster.run(50);
        assertThat(cluster.files.master).isEqualTo("n2");
        assertThat(cluster.hosts("test:5")).singleElement().isNotEqualTo("n1");
        assertThat(cluster.node(1).controller.status().isStale()).isTrue();
        assertThat(cluster.node(2).controller.status().isStale()).isFalse();

        cluster.node(1).store.frozen = false;
        cluster.run(120);
        assertThat(cluster.files.master).isEqualTo("n1");
        assertThat(cluster.hosts("test:1")).containsExactly("n1");
        assertThat(cluster.node(1).status("test:1").state()).isEqualTo(ServiceState.STARTED);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEVICES", "WATCHDOGS"})
    void aServiceThatDiesOnAStalledNodeIsNotShownAsStartedAndIsRecovered(Fencing fencing) {
        var cluster = new TestCluster(3, fencing);
        cluster.node(1).hung = true;
        cluster.node(1).services.clear();
        cluster.run(20);
        var service = cluster.node(3).status("test:1");
        assertThat(service.state()).isEqualTo(ServiceState.FENCE);
        assertThat(service.problem())
                .contains(
                        "HA on n1 is stalled",
                        fencing == Fencing.DEVICES ? "quorate fence reboot -f n1" : "quorate fence ack n1");

        cluster.run(fencing == Fencing.DEVICES ? 60 : 310);
        assertThat(cluster.hosts("test:1")).hasSize(1);
    }

    @Test
    void noNodeIsStalledAfterTheLastServiceWasRemovedAndTheRingHasChanged() {
        var cluster = new TestCluster(3, Fencing.DEVICES);
        cluster.files.resources = "";
        cluster.run(30);
        cluster.node(3).powerOff();
        cluster.run(30);
        cluster.node(3).startProcess();
        cluster.run(30);

        for (int id = 1; id <= 3; id++) {
            var status = cluster.node(id).controller.status();
            assertThat(status.problem()).isEmpty();
            assertThat(status.nodes()).hasSize(3).allMatch(node -> node.state() == HaNode.State.ONLINE);
        }
    }

    @Test
    void aStalledNodeDelaysNoStartOnOtherNodes() {
        var cluster = new TestCluster(3, Fencing.NONE);
        cluster.node(3).store.frozen = true;
        cluster.add("test:new");
        cluster.run(300);
        assertThat(cluster.hosts("test:new")).singleElement().isNotEqualTo("n3");
        assertThat(cluster.node(3).member)
                .as("expelled although it cannot be fenced")
                .isTrue();
    }

    @Test
    void aStalledNodeThatTheMajorityNeedsIsNotExpelled() {
        var cluster = new TestCluster(3, Fencing.DEVICES);
        cluster.node(3).powerOff();
        cluster.node(1).hung = true;
        cluster.run(300);
        assertThat(cluster.files.master).isEqualTo("n2");
        assertThat(cluster.node(1).member).isTrue();
    }

    @Test
    void noNodeIsExpelledAfterAllDisksWereFrozen() {
        var cluster = new TestCluster(3, Fencing.DEVICES);
        for (int id = 1; id <= 3; id++) {
            cluster.node(id).store.frozen = true;
        }
        cluster.add("test:new");
        cluster.run(300);
        for (int id = 1; id <= 3; id++) {
            cluster.node(id).store.frozen = false;
            cluster.run(10);
        }
        cluster.run(30);
        assertThat(cluster.proofs).isEmpty();
        assertThat(cluster.hosts("test:new")).hasSize(1);
    }

    @Test
    void aNodeOfAnOlderReleaseNeedsNoHeartbeats() {
        var cluster = new TestCluster(3, Fencing.DEVICES);
        cluster.node(3).hung = true;
        var last = cluster.node(1).store.node("n3").orElseThrow();
        cluster.files.nodes.put(
                "n3", new NodeDocument(true, true, last.boot(), 0, last.reports(), last.answers(), last.startup()));
        cluster.run(300);
        assertThat(cluster.node(1).status("test:3").state()).isEqualTo(ServiceState.STARTED);
    }
}
