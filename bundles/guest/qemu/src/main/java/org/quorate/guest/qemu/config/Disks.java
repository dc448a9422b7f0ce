package org.quorate.guest.qemu.config;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.guest.qemu.config.Arguments.Slot;
import org.quorate.guest.qemu.config.Host.Backing;
import org.quorate.support.RbdImage;

/** Adds the drives, their controllers and the firmware's flash. Block nodes are JSON with explicit drivers, so QEMU probes nothing. */
final class Disks {
    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int LSI_TARGETS = 7;
    private static final List<Integer> Q35_IDE_PORTS = List.of(0, 2, 1, 3);

    private final VmConfig config;
    private final Host host;
    private final Arguments arguments;
    private final Set<String> controllers = new HashSet<>();

    Disks(VmConfig config, Host host, Arguments arguments) {
        this.config = config;
        this.host = host;
        this.arguments = arguments;
    }

    void addDrive(Drive drive) {
        var device = switch (drive.bus()) {
            case IDE -> ide(drive);
            case SATA -> sata(drive);
            case SCSI -> scsi(drive);
            case VIRTIO -> new Option("virtio-blk-pci").withOptional("iothread", iothread(drive));
        };
        device.with("id", drive.key()).withOptional("bootindex", config.boot.index(drive.key()));
        drive.properties().forEach(device::with);
        if (!drive.empty()) {
            addVolume(drive.key(), drive.access(), drive.cdrom());
            device.with("drive", CommandLine.blockNode(drive.key()));
        }
        if (drive.bus() == Drive.Bus.VIRTIO) {
            arguments.device(device, Slot.virtioDisk(drive.index()));
        } else {
            arguments.device(device);
        }
    }

    private Option ide(Drive drive) {
        int units = config.board.q35() ? 1 : 2;
        int port = config.board.q35() && host.layout() == Layout.PROXMOX
                ? Q35_IDE_PORTS.get(drive.index())
                : drive.index() / units;
        return new Option(drive.cdrom() ? "ide-cd" : "ide-hd")
                .with("bus", "ide." + port)
                .with("unit", drive.index() % units);
    }

    private Option sata(Drive drive) {
        if (controllers.add("ahci0")) {
            arguments.device(new Option("ahci").with("id", "ahci0"), Slot.SATA);
        }
        return new Option(drive.cdrom() ? "ide-cd" : "ide-hd").with("bus", "ahci0." + drive.index());
    }

    private Option scsi(Drive drive) {
        var type = config.scsiController;
        boolean single = type.equals("virtio-scsi-single");
        boolean lsi = type.startsWith("lsi");
        int number = single ? drive.index() : lsi ? drive.index() / LSI_TARGETS : 0;
        var id = "scsihw" + number;
        if (single) {
            arguments.device(
                    new Option("virtio-scsi-pci").with("id", id).withOptional("iothread", iothread(drive)),
                    Slot.singleScsiController(number));
        } else if (controllers.add(id)) {
            arguments.device(
                    new Option(type.equals("lsi") ? "lsi53c895a" : type).with("id", id),
                    Slot.scsiController(number, host.layout()));
        }
        var device = new Option(drive.cdrom() ? "scsi-cd" : "scsi-hd").with("bus", id + ".0");
        boolean proxmox = host.layout() == Layout.PROXMOX;
        // Without device_id, QEMU identifies a drive by its serial number, or not at all.
        device.withIf(proxmox && !drive.properties().containsKey("serial"), "device_id", "drive-" + drive.key());
        return type.startsWith("virtio") || (proxmox && type.equals("megasas"))
                ? device.with("scsi-id", 0).with("lun", drive.index())
                : device.with("scsi-id", lsi ? drive.index() % LSI_TARGETS : drive.index());
    }

    private Optional<String> iothread(Drive drive) {
        if (!drive.iothread() || drive.cdrom()) {
            return Optional.empty();
        }
        var id = "iothread-" + drive.key();
        arguments.add("-object", new Option("iothread").with("id", id));
        return Optional.of(id);
    }

    /** Adds the nodes {@code flash-code} and {@code flash-vars}. An EFI disk has its node even under SeaBIOS, like every volume. */
    void addFlash() {
        if (config.efiDisk.isPresent()) {
            var cached = Optional.of("writeback");
            addVolume(
                    Firmware.KEY,
                    new Drive.Access(Optional.empty(), cached, Optional.empty(), false, false, false),
                    false);
        }
        if (!config.uefi()) {
            return;
        }
        addNode(node("raw", "flash-code")
                .add("read-only", true)
                .add("file", file(host.firmware().orElseThrow())));
        // Storage rounds sizes up, but the size of the flash determines its address.
        var variables = node("raw", "flash-vars").add("size", config.firmware().variableBytes());
        addNode(
                config.efiDisk.isPresent()
                        ? variables.add("file", CommandLine.blockNode(Firmware.KEY))
                        : variables.add("file", file(host.directory().resolve(Host.VARIABLES))));
    }

    private void addVolume(String key, Drive.Access access, boolean cdrom) {
        arguments.add(
                "-blockdev", volume(config, key, access, cdrom, host.backings().getOrDefault(key, Backing.FILE)));
    }

    static JsonObject volume(VmConfig config, String key, Drive.Access access, boolean cdrom, Backing backing) {
        var volume = Objects.requireNonNull(config.guest.volumes().get(key), key);
        boolean preferCache =
                (cdrom || backing == Backing.MEMORY_FILE) && !access.aio().equals(Optional.of("native"));
        var mode = access.cache().orElse(preferCache ? "writeback" : "none");
        var cache = JSON.createObjectBuilder()
                .add("direct", mode.matches("none|directsync"))
                .add("no-flush", mode.equals("unsafe"))
                .build();
        var discard = access.discard() ? "unmap" : "ignore";
        var file = node(backing == Backing.DEVICE ? "host_device" : "file", "file-" + key);
        var image = RbdImage.of(volume.path());
        if (image.isPresent()) {
            image.get().options().forEach(file::add);
        } else {
            file.add("filename", volume.path().toAbsolutePath().toString());
        }
        file.add("cache", cache).add("discard", discard);
        access.aio().filter(_ -> image.isEmpty()).ifPresent(aio -> file.add("aio", aio));
        var format = VmConfig.format(volume);
        var node = node(format, CommandLine.blockNode(key))
                .add("file", file)
                .add("read-only", access.readOnly())
                .add("cache", cache)
                .add("discard", discard);
        if (access.detectZeroes() && !access.readOnly()) {
            node.add("detect-zeroes", access.discard() ? "unmap" : "on");
        }
        return (format.equals("raw") ? node : node.addNull("backing")).build();
    }

    private static JsonObject file(Path path) {
        return JSON.createObjectBuilder()
                .add("driver", "file")
                .add("filename", path.toString())
                .build();
    }

    private static JsonObjectBuilder node(String driver, String name) {
        return JSON.createObjectBuilder().add("driver", driver).add("node-name", name);
    }

    private void addNode(JsonObjectBuilder node) {
        arguments.add("-blockdev", node.build());
    }
}
