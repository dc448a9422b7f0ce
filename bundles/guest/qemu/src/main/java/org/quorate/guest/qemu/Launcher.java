package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.quorate.filter.GuestPort;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.CommandLine;
import org.quorate.guest.qemu.config.Firmware;
import org.quorate.guest.qemu.config.Host;
import org.quorate.guest.qemu.config.Host.Tap;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.guest.qemu.config.Nic;
import org.quorate.guest.qemu.config.Tpm;
import org.quorate.guest.qemu.config.Version;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.pve.edit.GuestFirewall;
import org.quorate.storage.Volume;

/** Performs one launch in an empty directory. The guest executes nothing until its NICs are connected. The caller cleans up. */
record Launcher(
        GuestSpec guest,
        VmConfig config,
        Launch launch,
        MachineFiles files,
        Taps taps,
        GuestFirewall firewall,
        Consumer<String> log) {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final int MAX_SOCKET_PATH_BYTES = 106;

    void run(Accelerator accelerator, Layout layout) throws IOException, InterruptedException {
        var longest = files.monitor(Monitor.REPLICATION);
        if (longest.toString().getBytes(UTF_8).length > MAX_SOCKET_PATH_BYTES) {
            throw new IOException(longest + " is too long for a Unix socket; give the node a shorter home directory");
        }
        var host = new Host(
                files.directory(),
                machine(layout),
                layout,
                config.uefi() ? Optional.of(prepareFirmware()) : Optional.empty(),
                accelerator == Accelerator.KVM,
                Files.isWritable(Path.of("/dev/vhost-net")),
                inspectVolumes(),
                taps.choose(guest.id(), config.nics()));
        firewall.attach(guest.id(), firewallPorts(config.nics(), host.taps()));
        Files.writeString(files.layout(), layout.id() + "\n");
        Files.createFile(files.incomplete());
        if (config.freezable()) {
            Files.createFile(files.freezable());
        }
        if (config.tpm().isPresent()) {
            new TpmEmulator(files)
                    .start(guest.id(), config.tpm().get(), volume(Tpm.KEY), launch.mode() == Launch.Mode.INCOMING);
        }
        try {
            Program.emulator(config)
                    .runDaemon("vm-" + guest.id(), arguments(host), TIMEOUT)
                    .lines()
                    .map(config::withoutSecrets)
                    .forEach(log);
        } catch (IOException e) {
            // The cause is omitted, because its message is not masked.
            throw new IOException(config.withoutSecrets(
                            e.getMessage() + " " + files.lastMessages().replace("\n", "; "))
                    .strip());
        }
        config.withoutSecrets(files.lastMessages()).lines().forEach(log);
        var process = MachineProcess.find(files.pid())
                .orElseThrow(
                        () -> new IOException("QEMU exited at once. " + config.withoutSecrets(files.lastMessages())));
        CpuScope.apply(guest.id(), config.share(), process, log);
        for (var nic : config.nics()) {
            taps.connect(nic, Objects.requireNonNull(host.taps().get(nic.key())));
        }
        try (var qmp = Qmp.connect(files.monitor(Monitor.CONTROL), TIMEOUT)) {
            for (var nic : config.nics()) {
                if (nic.linkDown()) {
                    qmp.execute("set_link", Map.of("name", nic.key(), "up", false));
                }
            }
            if (config.balloon()) {
                MemoryUse.enableReports(qmp);
            }
            Files.delete(files.incomplete());
            if (launch.mode() == Launch.Mode.RUNNING && !config.frozen()) {
                qmp.execute("cont");
            }
        }
    }

    private Map<String, Host.Backing> inspectVolumes() throws IOException {
        var backings = new HashMap<String, Host.Backing>();
        for (var key : config.volumeKeys()) {
            backings.put(key, Images.inspect(key, volume(key)));
        }
        return backings;
    }

    private Volume volume(String key) throws IOException {
        var volume = guest.volumes().get(key);
        if (volume == null) {
            throw new IOException(key + ": the volume is not active; check its storage");
        }
        return volume;
    }

    private Optional<String> machine(Layout layout) throws IOException, InterruptedException {
        var pinned = config.machineVersion().or(() -> config.pinnedVersion().filter(_ -> layout == Layout.PROXMOX));
        if (launch.hardware().isPresent() || pinned.isEmpty()) {
            return launch.hardware().map(Hardware::machine);
        }
        var installed = Version.parse(Machines.qemuVersion()).orElseThrow();
        if (installed.isBefore(pinned.get())) {
            log.accept(
                    "machine: the VM asks for QEMU " + pinned.get() + ", which is newer than this node's, and runs as "
                            + config.machine(installed) + "; Windows may detect its devices again");
            return Optional.of(config.machine(installed));
        }
        return config.machineVersion().isPresent() ? Optional.empty() : pinned.map(config::machine);
    }

    /** Prepares the variables, and returns the file with the code. */
    private Path prepareFirmware() throws IOException {
        var code = FirmwareFiles.INSTALLED.find(
                config.firmwareCode(),
                launch.hardware().map(Hardware::firmwareBytes).orElse(OptionalLong.empty()));
        var disk = guest.volumes().get(Firmware.KEY);
        if (disk != null) {
            Images.requireSpace(config.firmware(), disk);
        } else {
            log.accept("the VM has no efidisk0, so its UEFI variables are lost when it stops");
            Files.write(
                    files.directory().resolve(Host.VARIABLES),
                    Files.readAllBytes(
                            FirmwareFiles.INSTALLED.find(config.firmware().template())));
        }
        return code;
    }

    private List<String> arguments(Host host) {
        var arguments = new ArrayList<>(List.of("-pidfile", files.pid().toString(), "-daemonize", "-S"));
        arguments.addAll(List.of("-D", files.log().toString()));
        for (var monitor : Monitor.values()) {
            var id = "qmp-" + files.monitor(monitor).getFileName();
            arguments.addAll(List.of("-chardev", CommandLine.socket(id, files.monitor(monitor))));
            arguments.addAll(List.of("-mon", "chardev=" + id + ",mode=control"));
        }
        if (launch.mode() == Launch.Mode.INCOMING) {
            arguments.addAll(List.of("-incoming", "defer"));
        }
        arguments.addAll(CommandLine.build(config, host));
        return arguments;
    }

    /** Returns the taps of the NICs with {@code firewall=1}. */
    static List<GuestPort> firewallPorts(List<Nic> nics, Map<String, Tap> taps) {
        return nics.stream()
                .filter(Nic::firewall)
                .map(nic -> new GuestPort(
                        nic.index(), Objects.requireNonNull(taps.get(nic.key())).name(), nic.mac(), List.of()))
                .toList();
    }
}
