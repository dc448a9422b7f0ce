package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.qemu.config.Host.Tap;
import org.quorate.guest.qemu.config.Nic;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.pve.edit.GuestFirewall;

class MachinesTest {
    private final Machines machines;
    private final QemuRuntime runtime;

    MachinesTest(@TempDir Path run) {
        machines = Machines.standalone(run, Optional.empty());
        runtime = new QemuRuntime(machines);
    }

    @Test
    void aReusedProcessIdIsNeitherReportedNorKilled() throws Exception {
        var stranger = new ProcessBuilder("cat").start();
        try {
            machines.files(100).create();
            Files.writeString(machines.files(100).pid(), stranger.pid() + "\n");
            assertThat(runtime.running()).isEmpty();
            assertThat(runtime.activity(100)).isEmpty();

            runtime.stop(100);
            assertThat(stranger.isAlive()).isTrue();
            assertThat(machines.files(100).directory()).doesNotExist();
        } finally {
            stranger.destroyForcibly();
        }
    }

    @Test
    void anUnsupportedKeyRefusesTheStartByName() {
        assertThatThrownBy(() -> runtime.start(TinyGuest.spec("hostpci0: 01:00", Map.of()), _ -> {}))
                .hasMessage("VM 100 cannot start: hostpci0: device passthrough is not supported; remove the key");
    }

    @Test
    void theTerminalCannotSelectAMonitor() {
        assertThatThrownBy(() -> runtime.console(100, "terminal", List.of("control")))
                .hasMessageContaining("serial0 to serial3");
    }

    @Test
    void aVmThatReliesOnTheFirewallIsRefusedWithoutTheBundle() throws Exception {
        var files = Set.of("firewall/cluster.fw", "firewall/100.fw");
        var tree = new MemoryTree();
        files.forEach(file -> tree.texts().put(file, "[OPTIONS]\nenable: 1\n"));
        var nics = List.of(new Nic(0, "virtio", "02:00:00:00:00:01", "vmbr0", 0, 0, 1, false, true));
        var ports = Launcher.firewallPorts(nics, Map.of("net0", new Tap("tap100i0", 1500)));

        new GuestFirewall(null, tree).attach(101, ports);
        assertThatThrownBy(() -> new GuestFirewall(null, tree).attach(100, ports))
                .hasMessageContainingAll("net0 has firewall=1", "firewall/100.fw", "org.quorate.firewall");
    }
}
