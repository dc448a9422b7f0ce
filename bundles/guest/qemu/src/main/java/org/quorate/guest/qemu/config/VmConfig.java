package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.access.SecretMask;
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
    final List<Peripherals.Device> peripherals;

    private final List<Nic> nics;
    private final CloudConfig cloud;
    private final Optional<Tpm> tpm;
    private final CpuShare share;
    private final List<String> notes;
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
        uefi = settings.choice("bios", "seabios", "ovmf").map("ovmf"::equals).orElse(board.arm());
        efiDisk = settings.read(Firmware.KEY, text -> Firmware.parse(text, board.arm()));
        kvm = settings.flag("kvm", true) && !board.arm();
        frozen = settings.flag("freeze", false);
        extraArguments = settings.read("args", Words::split).orElse(List.of());
        peripherals = Peripherals.read(settings);
        cloud = CloudConfig.read(settings, identity.name().orElse("VM" + guest.id()), board.windows(), nics);
        tpm = settings.read(Tpm.KEY, Tpm::parse);
        share = CpuShare.read(settings);
        settings.withoutEffect("hotplug", "0", "changes of the hardware wait for the next start");
        settings.withoutEffect("shares", "0|1000", "memory is never reclaimed");
        settings.withoutEffect("autostart", "0", "use HA to restart the VM");
        checkCloudInit(settings);
        if (board.arm()) {
            checkArm(settings);
        }
        notes = settings.notes();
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

    private void checkCloudInit(Settings settings) {
        drives.stream()
                .filter(Drive::cloudInit)
                .skip(1)
                .forEach(drive -> settings.refuse(drive.key(), "a VM can have only one cloud-init drive; remove one"));
        var keys = guest.settings().keySet().stream()
                .filter(key -> key.matches(CloudConfig.KEYS))
                .toList();
        if (cloudInitDrive().isEmpty() && !keys.isEmpty()) {
            settings.note(
                    String.join(", ", keys), "no effect without a cloud-init drive; add one as STORAGE:cloudinit");
        }
        keys.stream()
                .filter(key -> !guest.settings().containsKey(key.replace("ipconfig", "net")))
                .forEach(key -> settings.note(key, "has no effect; the VM has no " + key.replace("ipconfig", "net")));
    }

    private void checkArm(Settings settings) {
        settings.note("arch", "aarch64 is emulated with TCG, and has no device for vmgenid");
        drives.stream()
                .filter(drive -> drive.bus() == Drive.Bus.IDE)
                .forEach(drive -> settings.refuse(drive.key(), "aarch64 has no IDE controller; use scsi"));
        consoles.serials().stream()
                .filter(port -> port > 0)
                .forEach(port -> settings.refuse("serial" + port, "aarch64 has one serial port; use serial0"));
        if (consoles.agent().filter(Consoles.Channel::isa).isPresent()) {
            settings.refuse("agent", "aarch64 has no ISA bus; use type=virtio");
        }
        if (!processors.model().flags().isEmpty()) {
            settings.refuse("cpu", "the flags are those of x86_64; remove them");
        }
        if (!uefi) {
            settings.refuse("bios", "aarch64 needs UEFI; use ovmf");
        }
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

    /** Returns a line for each key that is accepted, but does less than in Proxmox VE. */
    public List<String> notes() {
        return notes;
    }

    /** Masks the options of {@code args} in a message of QEMU, which repeats an option that it refuses, and quotes the offending part. */
    public String withoutSecrets(String message) {
        var secrets = new ArrayList<String>();
        for (var word : extraArguments) {
            if (word.contains("=")) {
                secrets.add(word);
            }
            if (!word.startsWith("-")) {
                // A part without a name can be the rest of a value that contains a comma.
                for (var part : word.split(",", -1)) {
                    secrets.add("'" + part.substring(part.indexOf('=') + 1) + "'");
                    if (!part.isEmpty()
                            && !part.contains("=")) { // QEMU takes it for a flag, and suggests its long form
                        secrets.addAll(List.of(part + "=on", part.replaceFirst("^no", "") + "=off"));
                    }
                }
            }
        }
        return SecretMask.values(message, secrets);
    }

    /** Returns the settings for cloud-init. */
    public CloudConfig cloud() {
        return cloud;
    }

    /** Returns the key of the cloud-init drive. */
    public Optional<String> cloudInitDrive() {
        return drives.stream().filter(Drive::cloudInit).map(Drive::key).findFirst();
    }

    /** Returns the TPM. */
    public Optional<Tpm> tpm() {
        return tpm;
    }

    /** Returns the share of processor time. */
    public CpuShare share() {
        return share;
    }

    /** Returns whether snapshots ask the guest agent to freeze the file systems. */
    public boolean freezable() {
        return consoles.agent().filter(Consoles.Channel::freeze).isPresent();
    }

    /** Returns whether the VM has a balloon device. */
    public boolean balloon() {
        return board.balloon();
    }

    /** Returns whether the architecture is aarch64. */
    public boolean arm() {
        return board.arm();
    }

    /** Returns the version that {@code machine} names. */
    public Optional<Version> machineVersion() {
        return board.version();
    }

    /** Returns the keys whose volumes QEMU opens. */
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
        return efiDisk.orElseGet(() -> new Firmware(true, false, Optional.empty(), board.arm()));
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
        return (board.arm() ? "virt-" : board.q35() ? "pc-q35-" : "pc-i440fx-") + version;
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
