package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceState;

/** A node is a member before its HA logic runs, or never runs it. */
class StartingNodeTest {
    private final TestCluster cluster = new TestCluster(3, TestCluster.Fencing.DEVICES);
    private final TestCluster.Node first = cluster.node(1);

    private void rejoin() {
        first.starting = true;
        first.startProcess();
    }

    @Test
    void aSlowStartAfterACrashIsNotAStall() {
        first.leave();
        cluster.run(5);
        rejoin();
        cluster.run(120);
        assertThat(cluster.node(2).status("test:1").problem()).contains("n1 has joined and is still starting");

        first.starting = false;
        cluster.run(20);
        assertThat(cluster.proofs).isEmpty();
        assertThat(cluster.hosts("test:1")).containsExactly("n1");
        assertThat(first.status("test:1").state()).isEqualTo(ServiceState.STARTED);
    }

    @Test
    void aFencedNodeIsNeitherMasterNorTargetUntilItHasStarted() {
        first.powerOff();
        cluster.run(60);
        rejoin();
        cluster.add("test:new");
        cluster.run(12);
        assertThat(cluster.hosts("test:new")).singleElement().isNotEqualTo("n1");
    }

    @Test
    void nothingStartsUntilAnUnfencedNodeHasReportedItsServices() {
        first.leave();
        rejoin();
        first.services.add("test:new"); // its claim was lost with a replaced copy of the file system
        cluster.add("test:new");
        cluster.run(60);
        assertThat(cluster.hosts("test:new")).containsExactly("n1");
    }

    @Test
    void aNodeThatReturnsWithoutHaIsNamedAndKeepsItsService() {
        first.leave();
        first.lacksHa = true;
        first.startProcess();
        cluster.run(30);
        assertThat(cluster.node(2).status("test:1").problem()).contains("n1 does not run the feature ha");

        first.lacksHa = false;
        cluster.run(20);
        assertThat(cluster.proofs).isEmpty();
        assertThat(cluster.hosts("test:1")).containsExactly("n1");
    }

    @Test
    void aNodeThatHangsInItsStartIsFenced() {
        first.leave();
        rejoin();
        cluster.run(300);
        assertThat(cluster.proofs).containsOnlyKeys("n1");
        assertThat(cluster.hosts("test:1")).singleElement().isNotEqualTo("n1");
    }

    @Test
    void aMemberWithoutHaGetsNothingAndIsNotFencedAgain() {
        first.powerOff();
        cluster.run(60);
        first.hung = true;
        first.startProcess();
        cluster.add("test:new");
        cluster.run(600);
        assertThat(first.member).isTrue();
        assertThat(cluster.files.master).isEqualTo("n2");
        assertThat(cluster.hosts("test:new")).singleElement().isNotEqualTo("n1");
    }
}
