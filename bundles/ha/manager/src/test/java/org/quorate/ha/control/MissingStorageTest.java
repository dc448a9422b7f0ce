package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceState;
import org.quorate.ha.control.TestCluster.Fencing;
import org.quorate.ha.control.TestCluster.Node;

/** A guest without any start or relocation attempt to spare waits for its storage. */
class MissingStorageTest {
    private static final String VM = "vm:100";

    private final TestCluster cluster = new TestCluster(3, Fencing.DEVICES);
    private final Node n1 = cluster.node(1);
    private final Node n2 = cluster.node(2);
    private final Node n3 = cluster.node(3);

    private void addGuestWithoutStorageOn(Node... nodes) {
        for (var node : nodes) {
            node.guests.hasStorage = false;
        }
        cluster.locations.put(VM, "n2");
        cluster.files.resources += "vm: 100\n\tmax_restart 0\n\tmax_relocate 0\n\n";
        cluster.run(20);
    }

    private void assertWaits() {
        assertThat(n1.status(VM).state()).isEqualTo(ServiceState.REQUEST_START);
        assertThat(n1.status(VM).problem()).isEqualTo("it waits to start: nas is not mounted");
        assertThat(cluster.locations).containsEntry(VM, "n2");
    }

    private void assertRunsOn(String node) {
        assertThat(cluster.hosts(VM)).containsExactly(node);
        assertThat(n1.status(VM).state()).isEqualTo(ServiceState.STARTED);
        assertThat(n1.status(VM).problem()).isEmpty();
    }

    @Test
    void lateStorageDoesNotMoveTheGuest() {
        addGuestWithoutStorageOn(n2);
        assertWaits();
        n2.guests.hasStorage = true;
        cluster.run(15);
        assertRunsOn("n2");
    }

    @Test
    void whileNoNodeHasTheStorageTheGuestStaysAndNothingIsWritten() {
        addGuestWithoutStorageOn(n1, n2, n3);
        cluster.run(100);
        long version = cluster.files.version;
        cluster.run(600);
        assertWaits();
        assertThat(cluster.files.version).isEqualTo(version);
        n1.guests.hasStorage = true;
        cluster.run(30);
        assertRunsOn("n1");
    }

    @Test
    void theGuestMovesOnceToANodeThatHasTheStorage() {
        addGuestWithoutStorageOn(n1, n2);
        cluster.run(300);
        assertRunsOn("n3");
        assertThat(n1.guests.moves + n2.guests.moves + n3.guests.moves).isOne();
    }

    @Test
    void aGuestWithLocalDisksStays() {
        n2.guests.shared = false;
        addGuestWithoutStorageOn(n2);
        cluster.run(300);
        assertWaits();
    }

    @Test
    void aFailedMoveIsRepeatedOncePerWait() {
        n2.guests.movesFail = true;
        addGuestWithoutStorageOn(n2);
        cluster.run(150);
        assertThat(n2.guests.moves).isEqualTo(2);
        n2.guests.movesFail = false;
        cluster.run(100);
        assertThat(cluster.hosts(VM)).hasSize(1);
    }

    @Test
    void aCheckThatHangsDoesNotDelayAShutdown() {
        n2.guests.checksHang = true;
        addGuestWithoutStorageOn(n2);
        n2.controller.shutDown(Departure.PAUSE);
        cluster.run(10);
        assertThat(n2.controller.hasDeparted()).isTrue();
    }

    @Test
    void anEvacuatedGuestReturnsOnlyWhenItsNodeHasTheStorageAgain() {
        addGuestWithoutStorageOn();
        n2.controller.shutDown(Departure.MIGRATE);
        cluster.run(30);
        n2.exit();
        var refuge = cluster.hosts(VM).getFirst();
        n2.guests.hasStorage = false;
        n2.startProcess();
        cluster.run(300);
        assertRunsOn(refuge);
        n2.guests.hasStorage = true;
        cluster.run(30);
        assertRunsOn("n2");
    }
}
