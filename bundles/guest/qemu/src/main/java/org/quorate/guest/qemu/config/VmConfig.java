package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.guest.GuestSpec;
import org.quorate.storage.Volume;

/** The parsed configuration of a VM. A key with a problem has its default value. Immutable. */
public final class VmConfig {
    final GuestSpec guest;
    final Board board;
    final Processors processors;
    final Identity identity;
    final Consoles consoles;
    final String scsiController;
    final List<Drive> drives;
    final BootOrder boot;
    final Optional<Firmware> efiDisk;
    final List<String> extraArguments;

    private final List<Nic> nics;
    private final boolean uefi;
    private final boolean kvm;
    private final boolean frozen;
    private final Map<String, String> problems;

    /** Parses the settings of a guest. */
    public VmConfig(GuestSpec guest) {
        this.guest = guest;
        var settings = new Settings(guest.settings());
        board = Board.read(settings);
        processors = Processors.read(settings);
        identity = Identity.read(settings);
        consoles = Consoles.read(settings);
        scsiController = settings.choice(
                        "scsihw", "lsi", "lsi53c810", "virtio-scsi-pci", "virtio-scsi-single", "megasas", "pvscsi")
                .orElse("lsi");
        drives = drives(settings);
        nics = IntStream.range(0, 32)
                .mapToObj(index -> settings.read("net" + index, text -> Nic.parse(guest.id(), index, text)))
                .flatMap(Optional::stream)
                .toList();
        boot = BootOrder.read(settings, drives, nics);
        uefi = settings.choice("bios", "seabios", "ovmf").equals(Optional.of("ovmf"));
        efiDisk = settings.read(Firmware.KEY, Firmware::parse);
        kvm = settings.flag("kvm", true);
        frozen = settings.flag("freeze", false);
        extraArguments = settings.read("args", Words::split).orElse(List.of());
        settings.ignoreIf("cpulimit", "0(\\.0+)?");
        settings.ignoreIf("cpuunits", "100|1024");
        guest.raw().forEach(line -> settings.refuse(line.getKey(), "this is a container's setting; remove it"));
        drives.forEach(
                drive -> checkFormat(settings, drive.key(), drive.access().format()));
        efiDisk.ifPresent(disk -> checkFormat(settings, Firmware.KEY, disk.format()));
        problems = Collections.unmodifiableMap(settings.finish());
    }

    private static List<Drive> drives(Settings settings) {
        var drives = new ArrayList<Drive>();
        for (var bus : Drive.Bus.values()) {
            IntStream.range(0, bus.drives)
                    .forEach(index -> settings.read(bus.prefix + index, text -> Drive.parse(bus, index, text))
                            .ifPresent(drives::add));
        }
        return List.copyOf(drives);
    }

    /** A guest can write any header into a raw volume, so the configuration must not select another format. */
    private void checkFormat(Settings settings, String key, Optional<String> requested) {
        var volume = guest.volumes().get(key);
        if (volume == null) {
            return;
        }
        var format = format(volume);
        if (!format.matches("raw|qcow2|vmdk")) {
            settings.refuse(key, volume.id() + " has the format " + format + "; use a disk or ISO image");
        } else if (!requested.orElse(format).equals(format)) {
            settings.refuse(key, volume.id() + " has the format " + format + "; correct or remove format=");
        }
    }

    /** Returns the name of QEMU's driver for a volume. */
    public static String format(Volume volume) {
        return volume.format().equals("iso") ? "raw" : volume.format();
    }

    /** Returns the problem and the remedy for each key that is invalid or not supported, sorted by key. */
    public Map<String, String> problems() {
        return problems;
    }

    /** Returns the keys that need a volume. */
    public Set<String> volumeKeys() {
        var keys = new TreeSet<String>();
        drives.stream().filter(drive -> !drive.empty()).forEach(drive -> keys.add(drive.key()));
        efiDisk.ifPresent(_ -> keys.add(Firmware.KEY));
        return keys;
    }

    /** Returns the network interfaces. */
    public List<Nic> nics() {
        return nics;
    }

    /** Returns whether the VM boots with OVMF. */
    public boolean uefi() {
        return uefi;
    }

    /** Returns the build of OVMF for this VM. */
    public Firmware firmware() {
        return efiDisk.orElse(Firmware.WITHOUT_DISK);
    }

    /** Returns the name of the file with OVMF's code. */
    public String firmwareCode() {
        return firmware().code(board.q35());
    }

    /** Returns the version that {@link Layout#PROXMOX} gives to an unversioned machine; empty for the newest. */
    public Optional<Version> pinnedVersion() {
        return board.pinnedVersion();
    }

    /** Returns the VM's machine type in a version. */
    public String machine(Version version) {
        return (board.q35() ? "pc-q35-" : "pc-i440fx-") + version;
    }

    /** Returns whether the configuration allows KVM. */
    public boolean kvm() {
        return kvm;
    }

    /** Returns whether the VM is to stay paused after its start. */
    public boolean frozen() {
        return frozen;
    }
}
