package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.guest.qemu.TinyGuest.ID;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;
import static org.quorate.guest.qemu.TinyGuest.spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.storage.Volume;

/** Runs the real QEMU with TCG. */
@Tag("system")
class QemuRuntimeTest {
    private final Path directory;
    private final Machines machines;
    private final Machines other;
    private final QemuRuntime runtime;
    private final List<String> log = new ArrayList<>();

    QemuRuntimeTest(@TempDir Path directory) {
        this.directory = directory;
        machines = machines("a,b");
        other = machines("other");
        runtime = new QemuRuntime(machines);
    }

    private Machines machines(String node) {
        return Machines.standalone(directory.resolve(node), Optional.of(Accelerator.TCG));
    }

    @BeforeAll
    static void requireQemu() {
        TinyGuest.requireQemu();
    }

    @AfterEach
    void stop() throws Exception {
        machines.stop(ID);
        other.stop(ID);
    }

    private GuestSpec counter(String lines) throws Exception {
        return spec("ide0: test:disk\n" + lines, Map.of("ide0", TinyGuest.disk(directory.resolve("disk"))));
    }

    @Test
    void aNewRuntimeFindsPausesAndShutsDownTheGuest() throws Exception {
        var guest = counter("");
        runtime.start(guest, log::add);
        assertThat(log).singleElement().asString().contains("TCG");

        var successor = new QemuRuntime(machines("a,b"));
        assertThat(successor.running()).containsExactly(ID);
        assertThat(new QemuRuntime(other).running()).isEmpty();
        assertThatThrownBy(() -> successor.start(guest, log::add)).hasMessageContaining("already running");
        TinyGuest.awaitLine(((GuestConsole.Socket) successor.console(ID, "terminal", List.of())).path(), "");
        var activity = successor.activity(ID).orElseThrow();
        assertThat(activity.state()).isEqualTo("running");
        assertThat(activity.counters()).containsKeys("uptime", "cputime", "netin", "netout", "diskwrite");
        assertThat(activity.counters().get("diskread")).isPositive();
        assertThat(activity.counters().get("mem")).isBetween(1L, 16L << 20);
        assertThat(ProcessHandle.current().descendants()).noneMatch(child -> child.pid() == activity.pid());

        successor.pause(ID, true);
        assertThat(successor.activity(ID).orElseThrow().state()).isEqualTo("paused");
        assertThat(TinyGuest.count(machines)).isPositive();
        assertThat(successor.shutdown(ID, TIMEOUT)).isFalse();
        successor.pause(ID, false);

        assertThat(successor.shutdown(ID, TIMEOUT)).isTrue();
        assertThat(successor.activity(ID)).isEmpty();
        assertThat(machines.files(ID).directory()).doesNotExist();
    }

    @Test
    void aMigratedGuestKeepsItsMemoryAndMachineType() throws Exception {
        var guest = counter("machine: pc-i440fx-6.2+pve0\ncpu: x86-64-v2-AES\nvmgenid: 1");
        runtime.start(guest, log::add);
        TinyGuest.awaitTick(machines);
        assertThat(machines.hardware(ID))
                .isEqualTo(new Hardware("pc-i440fx-6.2", Accelerator.TCG, Layout.PROXMOX, OptionalLong.empty()));
        var unversioned = new HashMap<>(guest.settings());
        unversioned.remove("machine");
        other.launch(
                new GuestSpec(ID, unversioned, List.of(), guest.volumes()),
                Launch.incoming(machines.hardware(ID)),
                log::add);

        var uri = Map.of("uri", "unix:" + other.files(ID).directory().resolve("incoming"));
        try (var source = machines.monitor(ID, Monitor.MIGRATION);
                var target = other.monitor(ID, Monitor.MIGRATION)) {
            var events = Map.of("capabilities", List.of(Map.of("capability", "events", "state", true)));
            target.execute("migrate-set-capabilities", events);
            target.execute("migrate-incoming", uri);
            source.execute("migrate", uri);
            assertThat(target.awaitEvent(event -> event.toString().contains("completed"), TIMEOUT))
                    .isPresent();
        }
        assertThat(TinyGuest.count(other)).isPositive().isEqualTo(TinyGuest.count(machines));
        assertThatThrownBy(() -> runtime.pause(ID, false)).hasMessageContaining("migrate");
        new QemuRuntime(other).pause(ID, false);
        TinyGuest.awaitTick(other);
    }

    @ParameterizedTest
    @CsvSource({
        "pc,virtio-scsi-single,scsi30",
        "q35,virtio-scsi-pci,virtio15",
        "pc,lsi,scsi0",
        "q35,pvscsi,ide3",
        "pc,megasas,sata5"
    })
    void bootsFromEachBus(String machine, String controller, String boot) throws Exception {
        var volumes = new HashMap<String, Volume>();
        for (var key : List.of("ide3", "sata5", "scsi0", "scsi30", "virtio15")) {
            var file = directory.resolve(key + ",file=x:\"y");
            volumes.put(key, key.equals(boot) ? TinyGuest.disk(file) : TinyGuest.image(file, "qcow2"));
        }
        volumes.put("sata0", TinyGuest.volume(Files.write(directory.resolve("cd"), new byte[4096]), "iso"));
        volumes.put("ide0", TinyGuest.image(directory.resolve("vmdk"), "vmdk"));
        runtime.start(spec("""
                machine: %s
                scsihw: %s
                boot: order=%s;ide2;net0
                agent: 1
                name: a,process=b
                cores: 2
                sockets: 2
                vcpus: 3
                numa: 1
                cpu: host,flags=+aes
                ostype: win10
                keyboard: de
                vga: std,memory=32
                smbios1: uuid=5b0f1c1e-8c5d-4b7e-9a55-0d6c3f1f2a10,base64=1,serial=YSxmaWxlPS94
                ide0: test:d
                ide2: none,media=cdrom
                ide3: test:d,ssd=1,cache=writethrough,serial=one
                sata0: test:d,media=cdrom
                sata5: test:d,discard=on,wwn=0x5000000000000001
                scsi0: test:d,iothread=1,discard=on,ssd=1,size=1M,werror=stop
                scsi30: test:d,cache=unsafe,aio=threads,ro=1
                virtio15: test:d,iothread=1,cache=writeback""".formatted(machine, controller, boot), volumes), log::add);
        TinyGuest.awaitTick(machines);

        assertThat(TinyGuest.human(machines, "info name").strip()).isEqualTo("a,process=b");
        assertThat(machines.files(ID).agent()).exists();
        assertThat(machines.files(ID).display()).exists();
        var qcow2 = Machines.blockNode(boot.equals("ide3") ? "sata5" : "ide3");
        try (var qmp = machines.monitor(ID, Monitor.REPLICATION)) {
            qmp.execute("block-dirty-bitmap-add", Map.of("node", qcow2, "name", "changes", "persistent", true));
        }
    }

    @ParameterizedTest
    @CsvSource({"pc,ide2", "q35,sata1", "pc,scsi1"})
    void changesTheMediumOfARunningVm(String machine, String key) throws Exception {
        runtime.start(
                counter("machine: " + machine + "\nscsihw: virtio-scsi-single\n" + key + ": none,media=cdrom"),
                log::add);
        for (var name : List.of("first", "second", "second", "none", "none", "first")) {
            var file = directory.resolve(name);
            boolean empty = name.equals("none");
            var volumes = empty
                    ? Map.<String, Volume>of()
                    : Map.of(key, TinyGuest.volume(Files.write(file, new byte[4096]), "iso"));
            assertThat(runtime.changeMedium(
                            spec(key + ": " + (empty ? "none" : "test:cd") + ",media=cdrom", volumes), key))
                    .isTrue();
            try (var qmp = machines.monitor(ID)) {
                assertThat(OpenDisks.of(qmp, machines.pid(ID).orElseThrow()).get(key))
                        .isEqualTo(empty ? null : file);
            }
            assertThat(TinyGuest.human(machines, "info block").contains(file.toString()))
                    .isEqualTo(!empty);
        }
        assertThat(runtime.changeMedium(spec("ide0: none,media=cdrom", Map.of()), "ide0"))
                .as("a disk")
                .isFalse();
        assertThat(runtime.changeMedium(spec("ide1: none,media=cdrom", Map.of()), "ide1"))
                .as("no drive")
                .isFalse();
        TinyGuest.awaitTick(machines);
    }

    /** A guest closes the tray when it resets the controller, and when it opens the drive. */
    @ParameterizedTest
    @CsvSource({"blockdev-remove-medium", "blockdev-insert-medium"})
    void changesTheMediumIfTheTrayClosesBefore(String command) throws Exception {
        var first = Files.write(directory.resolve("first"), new byte[4096]);
        var second = Files.write(directory.resolve("second"), new byte[4096]);
        machines.launch(withMedium(first), Launch.paused(), log::add);
        var closings = new AtomicInteger();
        try (var guest = machines.monitor(ID, Monitor.REPLICATION);
                var relay =
                        new Relay(directory.resolve("relay"), machines.files(ID).monitor(Monitor.CONTROL), bytes -> {
                            if (ISO_8859_1.decode(bytes).toString().contains(command)
                                    && closings.getAndIncrement() < 2) {
                                guest.execute("blockdev-close-tray", Map.of("id", "scsi1"));
                            }
                        });
                var qmp = Qmp.connect(relay.path(), TIMEOUT)) {
            assertThat(Media.change(qmp, machines.pid(ID).orElseThrow(), withMedium(second), "scsi1"))
                    .isTrue();
        }
        assertThat(closings).hasValue(3);
        assertThat(TinyGuest.human(machines, "info block")).contains(second.toString(), "tray closed");
    }

    private static GuestSpec withMedium(Path file) {
        return spec(
                "scsihw: virtio-scsi-single\nscsi1: test:cd,media=cdrom",
                Map.of("scsi1", TinyGuest.volume(file, "iso")));
    }

    @Test
    void startsUefiWithAnInitializedDisk() throws Exception {
        var guest = uefi("pc", "qcow2", "");
        runtime.start(guest, log::add);
        assertThat(machines.hardware(ID).firmwareBytes())
                .hasValue(Files.size(Path.of("/usr/share/OVMF/OVMF_CODE_4M.fd")));
        assertThat(TinyGuest.human(machines, "info mtree -f")).containsPattern("ffc00000-0*ffc83fff.*flash1");
    }

    /** {@link #startsUefiWithAnInitializedDisk} does not wait for the firmware. */
    @ParameterizedTest
    @CsvSource({"pc,qcow2,0", "q35,raw,1"})
    void uefiReachesItsBootManager(String machine, String format, String keys) throws Exception {
        var guest = uefi(machine, format, ",pre-enrolled-keys=" + keys);
        var template = Files.copy(directory.resolve("efi"), directory.resolve("template"));
        runtime.start(guest, log::add);
        TinyGuest.awaitLine(machines.files(ID).serial("serial0"), "BdsDxe");
        // QEMU's block statistics do not count writes to flash.
        assertThat(Files.mismatch(template, directory.resolve("efi")))
                .as("the offset of the first variable that the firmware stored")
                .isNotNegative();
    }

    @ParameterizedTest
    @CsvSource({"pc-q35-99.0+pve1,ich9-intel-hda,i6300esb", "pc-i440fx-99.0,AC97,ib700"})
    void startsWithThePeripheralsAndReportsWhatItOmits(String machine, String sound, String watchdog) throws Exception {
        runtime.start(counter("""
                machine: %s
                audio0: device=%s
                watchdog: %s,action=poweroff
                rng0: source=/dev/urandom
                vga: qxl,memory=32
                usb0: spice,usb3=1
                agent: 1
                cpuunits: 1000
                vcpus: 0
                hookscript: local:snippets/hook""".formatted(machine, sound, watchdog)), log::add);
        TinyGuest.awaitTick(machines);

        assertThat(TinyGuest.human(machines, "info qtree")).contains(sound, watchdog, "virtio-rng-pci", "qxl-vga");
        assertThat(log).map(line -> line.split(":", 2)[0]).contains("machine", "audio0", "vga", "usb0", "cpuunits");
        assertThat(runtime.console(ID, "display", List.of()))
                .isEqualTo(new GuestConsole.Socket(machines.files(ID).display()));
        if (sound.equals("AC97")) {
            assertThat(runtime.shutdown(ID, TIMEOUT))
                    .as("ACPI replaces the missing agent")
                    .isTrue();
        }
    }

    @Test
    void anArmVmRunsItsFirmware() throws Exception {
        TinyGuest.requireProgram("qemu-system-aarch64");
        var guest = TinyGuest.spec(
                "arch: aarch64\nmemory: 256\nvmgenid: 1\nefidisk0: test:e\nscsihw: virtio-scsi-single\nscsi0: test:d",
                Map.of(
                        "efidisk0", BusyGuest.empty(directory.resolve("efi"), "qcow2", 64 << 20),
                        "scsi0", TinyGuest.image(directory.resolve("empty"), "raw")));
        runtime.initialize(guest, "efidisk0", log::add);
        runtime.start(guest, log::add);

        TinyGuest.awaitLine(machines.files(ID).serial("serial0"), "QEMU HARDDISK");
        assertThat(machines.hardware(ID).machine()).startsWith("virt-");
    }

    private GuestSpec uefi(String machine, String format, String options) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/share/OVMF/OVMF_CODE_4M.fd")), "the package ovmf");
        var guest = spec(
                "memory: 256\nbios: ovmf\nmachine: " + machine + "\nefidisk0: test:efi,efitype=4m" + options,
                Map.of("efidisk0", TinyGuest.image(directory.resolve("efi"), format)));
        runtime.initialize(guest, "efidisk0", log::add);
        assertThat(new String(Files.readAllBytes(directory.resolve("efi")), ISO_8859_1))
                .contains("_FVH");
        return guest;
    }

    @Test
    void aFailedStartReportsQemusMessageAndLeavesNothing() throws Exception {
        var guest = counter("cpu: Nonesuch");
        assertThatThrownBy(() -> runtime.start(guest, log::add))
                .isInstanceOf(GuestException.class)
                .hasMessageContainingAll("VM 100", "unable to find CPU model 'Nonesuch'");
        assertThat(machines.files(ID).directory()).doesNotExist();
    }

    @Test
    void anImageCannotNameAnotherFile() throws Exception {
        var secret = TinyGuest.disk(directory.resolve("secret")).path().toString();
        var overlay = TinyGuest.image(directory.resolve("overlay"), "qcow2", "-b", secret, "-F", "raw");
        for (var image : List.of(
                overlay,
                TinyGuest.image(directory.resolve("data"), "qcow2", "-o", "data_file=" + secret),
                TinyGuest.image(directory.resolve("flat.vmdk"), "vmdk", "-o", "subformat=monolithicFlat"))) {
            assertThatThrownBy(() -> runtime.start(spec("ide0: test:d", Map.of("ide0", image)), log::add))
                    .hasMessageContainingAll("ide0", "not a self-contained");
        }

        machines.launch(
                spec("ide0: test:d", Map.of("ide0", TinyGuest.volume(overlay.path(), "raw"))),
                Launch.paused(),
                log::add);
        assertThat(TinyGuest.human(machines, "info block")).contains("(raw)").doesNotContain("secret");
    }

    @Test
    void aLaunchThatEndedWithTheNodeIsReplaced() throws Exception {
        var guest = counter("");
        machines.launch(guest, Launch.paused(), log::add);
        Files.createFile(machines.files(ID).incomplete());
        assertThat(runtime.running()).isEmpty();

        runtime.start(guest, log::add);
        assertThat(runtime.activity(ID).orElseThrow().state()).isEqualTo("running");
    }

    @Test
    void theProbeRecognizesAWorkingAccelerator() throws Exception {
        assertThat(KvmProbe.boots(Accelerator.TCG)).isTrue();
    }

    @Test
    void aFailedStartDoesNotQuoteTheValuesOfArgs() throws Exception {
        var guest = counter("args: -object secret,id=s0,data=hunter2,unknown=1");
        assertThatThrownBy(() -> runtime.start(guest, log::add))
                .hasMessageContainingAll("-object ***", "unknown")
                .hasMessageNotContaining("hunter2");
        var split = counter("args: -fw_cfg name=opt/x,string=abc,hunter3");
        assertThatThrownBy(() -> runtime.start(split, log::add))
                .hasMessageContaining("Invalid parameter")
                .hasMessageNotContaining("hunter3");
    }
}
