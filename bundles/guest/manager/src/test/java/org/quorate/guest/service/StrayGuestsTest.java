package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.pve.formats.GuestType;
import org.quorate.support.StagedGuests;

class StrayGuestsTest {
    private static final GuestId GUEST = new GuestId(GuestType.QEMU, 100);

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private final TestNode node;
    private final StagedGuests staged;
    private final StrayGuests strays;

    StrayGuestsTest(@TempDir Path root) throws Exception {
        node = new TestNode(root);
        node.vm(100, "ide0: local:100/a.raw");
        node.power(100, "start");
        staged = new StagedGuests(root.resolve("state"));
        strays = new StrayGuests(node.host, timer, staged);
        timer.shutdown(); // the tests call it themselves
    }

    private void moveToN2() {
        node.tree.move("nodes/n1/qemu-server/100.conf", "nodes/n2/qemu-server/100.conf");
    }

    private boolean isPausedAfterACheck() {
        strays.pauseAll();
        return node.events.stream().anyMatch(event -> event.startsWith("guest.suspended 100"));
    }

    @Test
    void leavesAGuestRunningWhoseImportMeetsAnotherGuestWithItsId() throws Exception {
        moveToN2();
        staged.write(Map.of("nodes/n1/qemu-server/100.conf", new byte[0]));
        assertThat(isPausedAfterACheck()).isFalse();
        staged.delete();
        assertThat(isPausedAfterACheck()).isTrue();
    }

    @Test
    void leavesAGuestRunningWhoseFileHasMovedWithARename() throws Exception {
        moveToN2();
        NodeLifecycle.current().setRenameCheck(() -> true);
        try {
            assertThat(isPausedAfterACheck()).isFalse();
        } finally {
            NodeLifecycle.current().setRenameCheck(() -> false);
        }
        assertThat(isPausedAfterACheck()).isTrue();
    }

    @Test
    void pausesAGuestThatBelongsToAnotherNodeEvenDuringABackup() throws Exception {
        assertThat(isPausedAfterACheck()).isFalse();
        moveToN2();
        node.host.reservations().acquire(GUEST, "backup", Duration.ZERO);
        assertThat(isPausedAfterACheck()).isTrue();
        assertThat(node.runtime.calls).last().asString().startsWith("pause 100");
        assertThat(node.host.reservations().holder(GUEST)).contains("backup");
    }

    @Test
    void leavesAMigrationAlone() throws Exception {
        node.host.reservations().acquire(GUEST, "migration", Duration.ZERO);
        moveToN2();
        assertThat(isPausedAfterACheck()).isFalse();
    }

    @Test
    void waitsForTheReplayOfItsMoveAlsoWithoutQuorum() {
        moveToN2();
        node.tree.pendingReplays = List.of("nodes/n1/qemu-server/100.conf");
        assertThat(isPausedAfterACheck()).isFalse();

        node.tree.pendingReplays = List.of();
        assertThat(isPausedAfterACheck()).isTrue();
    }

    @Test
    void doesNotWaitForTheMergeOfOtherFiles() {
        moveToN2();
        node.tree.phase = () -> "merging the changes that this node made while it was separated";
        node.tree.pendingReplays = List.of("nodes/n1/qemu-server/101.conf");

        assertThat(isPausedAfterACheck()).isTrue();
    }

    @Test
    void leavesAGuestWithoutAConfigurationAlone() {
        node.tree.texts().remove("nodes/n1/qemu-server/100.conf");
        assertThat(isPausedAfterACheck()).isFalse();
    }
}
