package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.Partition.Trait;
import org.quorate.ha.control.TestCluster.Fencing;

/** A node exits in order and does not return. */
class RebootTest {
    @ParameterizedTest
    @EnumSource
    void servicesWaitForTheRestartDelayAndAreThenRecovered(Fencing fencing) {
        var cluster = new TestCluster(3, fencing);
        reboot(cluster, 2);
        assertThat(cluster.node(2).armed).isFalse();
        cluster.run(290);
        assertThat(cluster.hosts("test:2")).isEmpty();
        assertThat(cluster.node(1).status("test:2").state()).isEqualTo(ServiceState.FREEZE);

        cluster.run(30);
        assertThat(cluster.hosts("test:2")).hasSize(1);
        assertThat(cluster.node(1).proof("n2").map(Ports.Proof::byWatchdog)).contains(fencing != Fencing.DEVICES);
    }

    @Test
    void oneOfTwoNodesRecoversThemToo() {
        var cluster = new TestCluster(2, Fencing.NONE, Trait.TWO_NODE);
        reboot(cluster, 1);
        cluster.run(320);
        assertThat(cluster.hosts("test:1")).containsExactly("n2");
    }

    @Test
    void aProcessThatDidNotSeeThePeerLeaveDoesNotTrustItsLastStatus() {
        var cluster = new TestCluster(2, Fencing.NONE, Trait.TWO_NODE);
        reboot(cluster, 1);
        cluster.node(2).startProcess();
        cluster.run(900);
        assertThat(cluster.proofs).isEmpty();
    }

    @Test
    void theWatchdogKeepsRunningIfAServiceDoesNotStop() {
        var cluster = new TestCluster(3, Fencing.WATCHDOGS);
        cluster.node(2).stopsFail = true;
        reboot(cluster, 2);
        assertThat(cluster.node(2).armed).isTrue();
        cluster.node(2).powerOff();
        cluster.run(320);
        assertThat(cluster.hosts("test:2")).hasSize(1);
    }

    @Test
    void withoutFencingAServiceThatDidNotStopIsNotRecovered() {
        var cluster = new TestCluster(3, Fencing.NONE);
        cluster.node(2).stopsFail = true;
        reboot(cluster, 2);
        cluster.run(900);
        assertThat(cluster.proofs).isEmpty();
    }

    @Test
    void servicesThatOutliveTheirProcessAreNotRecoveredByTheWatchdog() {
        var cluster = new TestCluster(3, Fencing.WATCHDOGS);
        cluster.node(2).exit();
        cluster.run(900);
        assertThat(cluster.hosts("test:2")).containsExactly("n2");
    }

    private static void reboot(TestCluster cluster, int id) {
        cluster.node(id).controller.shutDown(Departure.PAUSE);
        cluster.run(10);
        cluster.node(id).exit();
    }
}
