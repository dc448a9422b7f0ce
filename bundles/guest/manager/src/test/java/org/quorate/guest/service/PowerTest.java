package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.quorate.guest.service.TestNode.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.GuestControl;
import org.quorate.guest.ha.ContainerRuntime;
import org.quorate.ha.HighAvailability;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.guest.ReplicaGuard;

class PowerTest {
    private static final String HERE = "nodes/n1/qemu-server/100.conf";
    private static final String THERE = "nodes/n2/qemu-server/100.conf";

    private final TestNode node;

    PowerTest(@TempDir Path root) throws IOException {
        node = new TestNode(root);
        node.vm(100, "ide0: local:100/a.raw", "ide2: local:iso/a.iso,media=cdrom");
    }

    @Test
    void anUnsettledReplicaDoesNotStartWithoutItsBundle() throws Exception {
        Files.createFile(Files.createDirectories(node.root.resolve(ReplicaGuard.UNSETTLED))
                .resolve("100"));
        assertThat(node.power(100, "start")).contains("replicas that may be incomplete");
        assertThat(node.runtime.guests).isEmpty();
    }

    @Test
    void aStartNeedsQuorumButAStopDoesNot() throws Exception {
        node.vm(101, "ide2: local:iso/a.iso,media=cdrom");
        node.power(100, "start");
        node.power(101, "start");
        assertThat(node.power(100, "start")).contains("already running");
        node.tree.setQuorate(false);
        assertThat(node.power(100, "reboot")).contains("no quorum");
        assertThat(node.runtime.guests).containsKey(100L);
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        assertThat(node.volumes.active).containsOnly("local:iso/a.iso");
        assertThatThrownBy(() -> node.power(100, "start")).hasMessageContaining("no quorum");
    }

    @Test
    void neverStartsAGuestThatHasMoved() throws Exception {
        try (var handle = node.host.reserve(GuestId.of("qemu", 100), "test", Duration.ZERO)) {
            node.tree.onSync = () -> node.tree.move(HERE, THERE);
            assertThatThrownBy(() -> handle.start(_ -> {})).hasMessageContaining("on node n2");
            node.tree.onSync = () -> {};
            handle.move("n2", "n1");
            node.volumes.onActivate = () -> node.tree.move(HERE, THERE);
            assertThatThrownBy(() -> handle.start(_ -> {})).hasMessageContaining("on node n2");
        }
        assertThat(node.runtime.calls).isEmpty();
    }

    @Test
    void aGuestInAMergeConflictDoesNotStartUntilThatIsAcknowledged() throws Exception {
        var report = "priv/merge-conflicts/7-ab/report";
        node.tree.phase = () -> {
            node.tree.phase = () -> {
                node.tree.texts().put(report, "# comment\n/" + THERE + "\tchanged on both sides\n");
                node.tree.phase = () -> "synced";
                return "synced";
            };
            return "merging the changes of this node";
        };
        assertThat(node.power(100, "start")).contains("merge conflict", "quorate file acknowledge 7-ab");
        assertThat(node.runtime.guests).isEmpty();
        node.tree.texts().put(report, "/nodes/n2/qemu-server/1000.conf\tchanged on both sides\n");
        assertThat(node.power(100, "start")).isEqualTo("OK");
    }

    @Test
    void haNeitherMovesNorRecoversAGuestInAMergeConflict() throws Exception {
        node.tree.texts().put("priv/merge-conflicts/7-ab/report", "/nodes/n1/lxc/101.conf\tchanged on both sides\n");
        var control = TestNode.fake(GuestControl.class, (method, _) -> fail(method));
        var runtime = new ContainerRuntime(new NodeIdentity(1, "n1"), node.tree, control, node.volumes);

        assertThat(runtime.move("101", "n2", false, Duration.ZERO).orElseThrow())
                .contains("quorate file acknowledge 7-ab");
        assertThat(runtime.recoveryObstacle("101", "n2").orElseThrow()).contains("quorate file acknowledge 7-ab");
    }

    @Test
    void refusesAStartByName() throws Exception {
        var cases = Map.of(
                "memroy: 1", "line 1: unknown key 'memroy'",
                "cores: many", "cores must be a whole number",
                "hostpci0: 1", "hostpci0: not supported",
                "[PENDING]\nhostpci0: 1", "hostpci0: not supported",
                "template: 1", "is a template",
                "lock: backup", "locked (backup)");
        for (var refused : cases.entrySet()) {
            node.vm(100, refused.getKey());
            assertThat(node.power(100, "start")).contains(refused.getValue());
            assertThat(node.config(100)).isEqualTo(refused.getKey() + "\n");
        }
        node.vm(100, "lock: backup", "memroy: 1");
        node.manager.unlock(ROOT, "qemu", 100);
        node.set(ROOT, 100, "delete=memroy");
        assertThat(node.power(100, "start")).isEqualTo("OK");
    }

    @Test
    void aShutdownThatTimesOutStopsOnlyWithForce() throws Exception {
        node.runtime.ignoresShutdown = true;
        node.power(100, "start");
        assertThat(node.power(100, "shutdown", "timeout=5")).contains("within 5 s", "'qm stop 100'");
        assertThat(node.runtime.guests).containsKey(100L);
        assertThat(node.power(100, "shutdown", "forceStop=1")).isEqualTo("OK");
        assertThat(node.runtime.guests).isEmpty();
    }

    @Test
    void aStopAbortsAShutdown() throws Exception {
        node.runtime.blocksInShutdown = true;
        node.power(100, "start");
        var shutdown = node.manager.power(ROOT, "qemu", 100, "shutdown", Map.of());
        node.runtime.shuttingDown.await();
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        assertThat(node.await(shutdown)).isEqualTo("aborted by a stop request");
    }

    @Test
    void aReservationNamesItsHolder() throws Exception {
        try (var _ = node.host.reserve(GuestId.of("qemu", 100), "migrate", Duration.ZERO)) {
            assertThat(node.power(100, "start", "timeout=0")).contains("another operation (migrate)");
        }
    }

    @Test
    void anHaGuestOnlyChangesItsRequestedState() throws Exception {
        var requests = new ArrayList<String>();
        node.tree.texts().put("ha/resources.cfg", "vm: 100\n\tstate stopped\n");
        node.manager.ha = () -> Optional.of(TestNode.fake(
                HighAvailability.class,
                (method, arguments) -> method.equals("manages") || requests.add(method + " " + arguments[1])));
        var upid = node.manager.power(ROOT, "qemu", 100, "start", Map.of());
        node.await(upid);
        node.power(100, "shutdown", "timeout=5");
        node.power(100, "stop");
        assertThat(upid).startsWith("hastart:");
        assertThat(requests).containsExactly("configure {state=started}", "stop PT5S", "stop PT0S");
        assertThat(node.runtime.calls).isEmpty();
    }

    @Test
    void aGuestOfProxmoxIsNeitherStartedNorReportedAsStopped() throws Exception {
        Files.writeString(
                Files.createDirectories(node.root.resolve("run/qemu-server")).resolve("100.pid"), "7\n");
        Files.writeString(
                Files.createDirectories(node.root.resolve("proc/7")).resolve("cmdline"), "kvm\0-id\0" + "100\0");
        assertThat(node.power(100, "start")).contains("already running");
        assertThat(node.power(100, "stop")).contains("started by Proxmox VE");
        assertThatThrownBy(() -> node.destroy(100)).hasMessageContaining("is running");
    }

    @Test
    void startsWithAnEmptyBootOrder() throws Exception {
        node.vm(108, "boot: ");
        assertThat(node.power(108, "start")).isEqualTo("OK");
    }
}
