package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaNode;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.TestCluster.Fencing;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeException;

/** A node whose configured watchdog is unusable takes no services. */
@Tag("slow")
class UnusableWatchdogTest {
    private final TestCluster cluster = new TestCluster(3, Fencing.WATCHDOGS);

    private void reboot(int id, String fault) {
        var node = cluster.node(id);
        node.powerOff();
        node.armed = false;
        node.watchdogFaults = Set.of(fault);
        node.startProcess();
    }

    private HaNode.Fencing fencingOfN3() {
        return cluster.node(1).controller.status().nodes().getLast().fencing();
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "start", "feed"})
    void itsServicesGoElsewhereUntilTheWatchdogWorks(String fault) {
        reboot(3, fault);
        cluster.run(20);
        for (int i = 0; i < 100; i++) {
            cluster.run(1);
            assertThat(cluster.node(1).controller.status().problem())
                    .isEqualTo("n3 takes no services, because its watchdog is unusable: " + fault + " failed");
        }
        assertThat(cluster.hosts("test:3")).containsExactly("n1");
        assertThat(cluster.node(3).armed).isFalse();
        assertThat(fencingOfN3()).isEqualTo(HaNode.Fencing.NONE);
        assertThatThrownBy(() -> cluster.node(1).controller.check(new Request.Relocate("test:1", "n3", false)))
                .hasMessage("test:1 cannot go to n3: the watchdog of n3 is unusable: " + fault + " failed");

        cluster.node(3).watchdogFaults = Set.of();
        cluster.run(40);
        assertThat(cluster.node(1).controller.status().problem()).isEmpty();
        assertThat(cluster.node(3).armed).as("armed without a service").isFalse();
        assertThat(fencingOfN3()).isEqualTo(HaNode.Fencing.WATCHDOG);
        cluster.add("test:4");
        cluster.run(20);
        assertThat(cluster.hosts("test:4")).containsExactly("n3");
        assertThat(cluster.node(3).armed).isTrue();
    }

    @Test
    void aServiceWaitsIfNoNodeHasAWatchdog() {
        IntStream.rangeClosed(1, 3).forEach(id -> reboot(id, "timeout"));
        cluster.run(60);
        assertThat(cluster.hosts("test:2")).isEmpty();
        assertThat(cluster.node(1).status("test:2").state()).isEqualTo(ServiceState.REQUEST_START);
        assertThat(cluster.node(1).status("test:2").problem())
                .isEqualTo("waiting for the watchdog of n2; no other node may run it");

        cluster.node(2).watchdogFaults = Set.of();
        cluster.run(20);
        assertThat(cluster.node(2).services).containsExactly("test:1", "test:2", "test:3");
    }

    @Test
    void aRunningServiceContinuesIfNoNodeHasAWatchdog() {
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.node(id).watchdogFaults = Set.of("feed"));
        cluster.run(60);
        assertThat(cluster.hosts("test:2")).containsExactly("n2");
        assertThat(cluster.node(1).status("test:2").state()).isEqualTo(ServiceState.STARTED);
    }

    @Test
    void aWatchdogThatTheQuorumRulesDoNotUseIsNotRequired() {
        var unguarded = new TestCluster(3, Fencing.WATCHDOGS, Partition.Trait.SHRINKING);
        unguarded.node(3).watchdogFaults = Set.of("timeout");
        unguarded.run(60);
        assertThat(unguarded.hosts("test:3")).containsExactly("n3");
        assertThat(unguarded.node(3).controller.status().problem()).isEmpty();
    }

    @Test
    void theNodeIsNotReadyForAMasterOfAnEarlierRelease() throws TreeException, InterruptedException {
        var master = cluster.node(1);
        cluster.node(3).watchdogFaults = Set.of("feed");
        cluster.run(10);
        assertThat(master.store.node("n3").orElseThrow().ready()).isTrue();

        master.hung = true;
        var last = master.store.node("n1").orElseThrow();
        master.store.write(
                "n1", new NodeDocument(true, true, last.boot(), 0, last.reports(), last.answers(), last.startup()));
        cluster.run(2);
        assertThat(master.store.node("n3").orElseThrow().ready()).isFalse();
    }
}
