package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.Finding;
import org.quorate.status.ClusterStatus;

class GuestMonitorTest {
    private final TestNode node;
    private final GuestMonitor monitor;
    private final Map<String, String> published = new TreeMap<>();
    private int puts;
    private int membership;
    private long seconds = 5;

    GuestMonitorTest(@TempDir Path root) throws IOException {
        node = new TestNode(root);
        node.vm(100, "ide0: local:100/a.raw", "memory: 1", "name: a:b");
        var status = TestNode.fake(ClusterStatus.class, (method, arguments) -> {
            if (method.equals("put")) {
                puts++;
                published.put(
                        ((String) arguments[0]).substring("rrd/".length()),
                        new String((byte[]) arguments[1], UTF_8).replace("\0", ""));
            }
            return switch (method) {
                case "version" -> membership;
                case "measurement" -> Optional.ofNullable(published.get(arguments[0]));
                default -> new TreeMap<>(published);
            };
        });
        InstantSource clock = () -> Instant.ofEpochSecond(seconds);
        monitor = new GuestMonitor(
                node.host,
                new GuestMeasurements(() -> Optional.of(status), clock),
                new HaltedGuests(node.host, _ -> Optional.empty(), clock),
                Runnable::run);
    }

    @ParameterizedTest
    @CsvSource({
        "io-error, io-error, 1",
        "internal-error, internal-error, 1",
        "guest-panicked, guest-panicked, 1",
        "watchdog, watchdog, 1",
        "paused, paused, 0",
        "suspended, suspended, 0",
        "prelaunch, prelaunch, 0",
        "unknown, running, 0",
        "a:b, running, 0"
    })
    void publishesEveryStateAndReportsTheFaults(String state, String shown, int findings) throws Exception {
        node.power(100, "start");
        node.runtime.state = state;
        monitor.pollAll();
        assertThat(published.get("pve-vm-9.0/100")).startsWith("7:a_b:" + shown + ":0:");
        assertThat(monitor.findings())
                .hasSize(findings)
                .allMatch(finding -> finding.message().startsWith("VM 100 has halted (" + state));
        assertThat(node.runtime.calls).doesNotContain("retry 100");
    }

    @Test
    void publishesAndCleansUpAfterAGuestThatHasExited() throws Exception {
        node.power(100, "start");
        monitor.poll(GuestId.of("qemu", 100));
        assertThat(published.get("pve-vm-9.0/100")).startsWith("7:a_b:running:0:5:1:U:1048576:9:0:U:");
        node.runtime.guests.clear();
        monitor.pollAll();
        monitor.pollAll();
        assertThat(published.get("pve-vm-9.0/100")).startsWith("0:a_b:stopped:");
        assertThat(node.volumes.active).isEmpty();
        assertThat(node.events).containsExactly("guest.started 100 root@pam", "guest.exited 100 ");
        assertThat(monitor.findings()).isEmpty();
    }

    @Test
    void keepsTheMeasurementOfAnotherProgram() {
        published.put("pve-vm-9.0/100", "1:a:running");
        monitor.pollAll();
        assertThat(published).containsEntry("pve-vm-9.0/100", "1:a:running");
    }

    @Test
    void reportsAMissingProgramOnlyWithGuests() {
        node.runtime.unavailable = Optional.of("install QEMU");
        monitor.pollAll();
        assertThat(monitor.findings()).extracting(Finding::message).containsExactly("this node cannot run VM 100");
        node.tree.texts().clear();
        monitor.pollAll();
        assertThat(monitor.findings()).isEmpty();
    }

    @Test
    void reportsAProcessWhoseGuestHasMovedUntilItIsStopped() throws Exception {
        node.power(100, "start");
        node.tree.move("nodes/n1/qemu-server/100.conf", "nodes/n2/qemu-server/100.conf");
        node.tree.texts().put("ha/resources.cfg", "vm: 100\n");
        monitor.pollAll();
        assertThat(monitor.findings()).isEmpty();
        monitor.pollAll();
        assertThat(monitor.findings())
                .extracting(Finding::message)
                .containsExactly("VM 100 has a process on this node, but belongs to node n2");
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        monitor.pollAll();
        assertThat(monitor.findings()).isEmpty();
    }

    @Test
    void deactivatesVolumesOnceTheStorageServiceIsBack() throws Exception {
        node.power(100, "start");
        node.hasStorage = false;
        assertThat(node.power(100, "stop")).isEqualTo("OK");
        monitor.pollAll();
        assertThat(monitor.findings()).isEmpty();
        node.hasStorage = true;
        monitor.pollAll();
        assertThat(node.volumes.active).isEmpty();
    }

    @Test
    void reportsAnIncompleteGuestOnlyAfterItsTaskHasGone() throws Exception {
        var guest = GuestId.of("qemu", 101);
        try (var _ = node.host.reserve(guest, "clone", GuestHost.BUSY_TIMEOUT)) {
            node.host.files().create(guest, "clone");
            monitor.pollAll();
            assertThat(monitor.findings()).isEmpty();
        }
        monitor.pollAll();
        assertThat(monitor.findings())
                .singleElement()
                .asString()
                .contains("VM 101 is incomplete", "qm destroy 101 --skiplock 1");
    }

    /** Polls after ten seconds, and returns the number of measurements that were sent. */
    private int round() {
        puts = 0;
        seconds += 10;
        monitor.pollAll();
        return puts;
    }

    @Test
    void aStoppedGuestIsPublishedOnlyWhenThatIsNeeded() throws Exception {
        for (int id = 101; id <= 1060; id++) {
            node.vm(id, "memory: 1");
        }
        node.power(100, "start");
        assertThat(round()).isEqualTo(961);

        // Each of the 960 is renewed once in four minutes, before it expires, and the running guest in every round.
        for (int round = 0; round < 24; round++) {
            assertThat(round()).isEqualTo(1 + 960 / 24);
        }
        assertThat(published.values()).allMatch(text -> Long.parseLong(text.split(":", -1)[4]) > seconds - 240);

        node.vm(101, "name: renamed");
        published.put("pve-vm-9.0/102", published.get("pve-vm-9.0/100")); // a late message of its previous node
        published.remove("pve-vm-9.0/103");
        round();
        assertThat(published.get("pve-vm-9.0/101")).startsWith("0:renamed:stopped:");
        assertThat(published.get("pve-vm-9.0/102")).contains(":stopped:");
        assertThat(published.get("pve-vm-9.0/103")).contains(":stopped:");

        membership++; // a node that has joined has no measurements
        assertThat(round()).isEqualTo(961);
    }
}
