package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.guest.qemu.config.CommandLine;
import org.quorate.guest.qemu.config.Host;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.storage.Volume;

/** Boots Debian's kernel and udev, with this machine's QEMU or that of Debian 13, and asks the guest what it sees. */
@Tag("system")
@Tag("soak")
class LinuxGuestTest {
    private static final String BY_ID = "scsi-0QEMU_QEMU_HARDDISK_drive-scsi0";

    @TempDir
    private static Path shared = Path.of("");

    private static Debian13 debian = new Debian13("");

    @BeforeAll
    static void buildTheGuest() throws Exception {
        TinyGuest.requireQemu();
        debian = Debian13.forFilesIn(shared);
        Files.copy(Debian13.SCRIPTS.resolve("machine/initramfs"), shared.resolve("initramfs"));
        Files.copy(Path.of(debian.root(), "boot/vmlinuz"), shared.resolve("vmlinuz"));
        var script = Files.copy(Path.of("src/test/resources/udev-initramfs"), shared.resolve("build"));
        Debian13.output(debian.command("bash", script.toString(), shared.toString()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | PROXMOX     | pc  | ctime=1             | ens18   | pci-0000:01:01.0-scsi-0:0:0:0
            false | PROXMOX     | q35 | ctime=1             | ens18   | pci-0000:09:01.0-scsi-0:0:0:0
            true  | PROXMOX     | q35 | ctime=1             | ens18   | pci-0000:09:01.0-scsi-0:0:0:0
            true  | PROXMOX     | q35 | creation-qemu=9.2.0 | enp6s18 | pci-0000:09:01.0-scsi-0:0:0:0
            false | RELEASE_0_2 | q35 | ctime=1             | enp6s18 | pci-0000:07:01.0-scsi-0:0:0:0
            """)
    void udevNamesTheDevicesAndTheGuestSeesANewMedium(
            boolean debian13,
            Layout layout,
            String machine,
            String meta,
            String nic,
            String diskPath,
            @TempDir Path directory)
            throws Exception {
        var guest = TinyGuest.spec(
                """
                machine: %s
                meta: %s
                ostype: l26
                memory: 256
                net0: virtio=02:00:00:00:00:01,bridge=vmbr0
                scsihw: virtio-scsi-single
                scsi0: test:disk,iothread=1
                ide2: test:cd,media=cdrom""".formatted(machine, meta),
                Map.of("scsi0", TinyGuest.image(directory.resolve("disk"), "raw"), "ide2", medium("first")));
        var host = new Host(
                directory,
                Optional.empty(),
                layout,
                Optional.empty(),
                false,
                false,
                Map.of("scsi0", Host.Backing.MEMORY_FILE),
                Map.of("net0", new Host.Tap("none", 1500)));
        var words = debian13 ? debian.command("qemu-system-x86_64") : new ArrayList<>(List.of("qemu-system-x86_64"));
        // A hub replaces the tap, which would need a bridge.
        CommandLine.build(new VmConfig(guest), host)
                .forEach(word -> words.add(word.startsWith("tap,") ? "hubport,id=tap-net0,hubid=0" : word));
        words.addAll(List.of(
                "-kernel",
                shared + "/vmlinuz",
                "-initrd",
                shared + "/initrd",
                "-S",
                "-pidfile",
                directory + "/pid",
                "-daemonize"));
        // The naming scheme is that of Debian 12. With that of Debian 13, net0 is ens18 in all cases.
        words.addAll(List.of(
                "-append",
                "console=ttyS0 quiet net.naming_scheme=v252 mitigations=off cryptomgr.notests no_timer_check"));
        words.addAll(List.of("-qmp", "unix:" + directory + "/qmp,server=on,wait=off"));
        Debian13.output(words);
        var process = MachineProcess.find(directory.resolve("pid")).orElseThrow();
        try (var qmp = Qmp.connect(directory.resolve("qmp"), TIMEOUT);
                var console = LineSocket.connect(directory.resolve("serial0"), deadline())) {
            qmp.execute("cont");
            var devices = List.of(await(console, "devices:").split(" ", -1));
            assertThat(devices).contains(nic, diskPath);
            assertThat(devices.contains(BY_ID)).as("%s", devices).isEqualTo(layout == Layout.PROXMOX);

            assertThat(await(console, "medium:")).isEqualTo("first");
            assertThat(qmp.execute("query-block").toString()).contains("\"locked\":true");
            for (var name : List.of("second", "", "first")) {
                var changed = name.isEmpty()
                        ? TinyGuest.spec("ide2: none,media=cdrom", Map.of())
                        : TinyGuest.spec("ide2: test:cd,media=cdrom", Map.of("ide2", medium(name)));
                assertThat(Media.change(qmp, process.pid(), changed, "ide2")).isTrue();
                console.write("\n".getBytes(UTF_8), deadline());
                assertThat(await(console, "medium:")).isEqualTo(name);
            }
        } finally {
            process.terminate();
        }
    }

    private static Volume medium(String name) {
        return TinyGuest.volume(shared.resolve(name + ".iso"), "iso");
    }

    private static long deadline() {
        return System.nanoTime() + TIMEOUT.toNanos();
    }

    /** Returns what follows a label on the console. */
    private static String await(LineSocket console, String label) throws IOException, InterruptedException {
        long deadline = deadline();
        while (true) {
            var line = console.readLine(deadline);
            System.out.println(line);
            if (line.contains(label)) {
                return line.substring(line.indexOf(label) + label.length()).strip();
            }
        }
    }
}
