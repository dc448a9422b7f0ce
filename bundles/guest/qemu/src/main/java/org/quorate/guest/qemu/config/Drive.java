package org.quorate.guest.qemu.config;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.pve.formats.GuestDisk;

/**
 * A disk or CD drive.
 *
 * @param empty whether this is a CD drive without a medium
 * @param properties those of the QEMU device that follow directly from the configuration
 */
record Drive(
        Bus bus,
        int index,
        boolean cdrom,
        boolean empty,
        boolean cloudInit,
        boolean iothread,
        Access access,
        Map<String, String> properties) {
    /** In the order in which the first disk is chosen for booting. */
    enum Bus {
        IDE("ide", 4),
        SCSI("scsi", 31),
        VIRTIO("virtio", 16),
        SATA("sata", 6);

        final String prefix;
        final int drives;

        Bus(String prefix, int drives) {
            this.prefix = prefix;
            this.drives = drives;
        }
    }

    /** How QEMU opens a volume. */
    record Access(
            Optional<String> format,
            Optional<String> cache,
            Optional<String> aio,
            boolean readOnly,
            boolean discard,
            boolean detectZeroes) {}

    String key() {
        return bus.prefix + index;
    }

    static Drive parse(Bus bus, int index, String text) throws InvalidSetting {
        var fields = new Fields(text, "file");
        var volume = volume(fields);
        boolean cloudInit = new GuestDisk(bus.prefix + index, volume, Map.of("media", "cdrom")).isCloudInit();
        boolean cdrom =
                fields.choice("media", "disk", "cdrom").equals(Optional.of("cdrom")) || volume.endsWith(":cloudinit");
        if (cloudInit && !cdrom) {
            throw new InvalidSetting("a cloud-init volume is a CD; add media=cdrom");
        }
        boolean empty = volume.equals("none");
        if (empty && !cdrom) {
            throw new InvalidSetting("only a CD drive can be empty; add media=cdrom");
        }
        if (cdrom && bus == Bus.VIRTIO) {
            throw new InvalidSetting("media=cdrom is not possible on this bus; use ide, sata or scsi");
        }
        boolean paravirtual = bus == Bus.SCSI || bus == Bus.VIRTIO;
        var access = access(fields, cdrom || (paravirtual && fields.flag("ro", false)));
        boolean iothread = paravirtual && fields.flag("iothread", false);
        var properties = properties(fields, bus, cdrom);
        if (!cdrom
                && access.cache()
                        .filter(mode -> mode.matches("writethrough|directsync"))
                        .isPresent()) {
            properties.put("write-cache", "off");
        }
        fields.ignore("size", "backup", "replicate", "shared");
        fields.ignoreIfZero("snapshot", "ro", "iothread", "ssd", "scsiblock");
        fields.finish();
        return new Drive(bus, index, cdrom, empty, cloudInit, iothread, access, properties);
    }

    static String volume(Fields fields) throws InvalidSetting {
        var volume = fields.text("file")
                .or(() -> fields.text("volume"))
                .orElseThrow(() -> new InvalidSetting("the volume is missing; begin the value with STORAGE:NAME"));
        if (volume.equals("cdrom")) {
            throw new InvalidSetting("the host's CD drive is not supported; use an ISO image, or none");
        }
        return volume;
    }

    private static Access access(Fields fields, boolean readOnly) throws InvalidSetting {
        var cache = fields.choice("cache", "none", "writeback", "writethrough", "directsync", "unsafe");
        var aio = fields.choice("aio", "threads", "native", "io_uring");
        if (aio.equals(Optional.of("native")) && !cache.orElse("none").matches("none|directsync")) {
            throw new InvalidSetting("aio=native needs cache=none or cache=directsync");
        }
        return new Access(
                fields.choice("format", "raw", "qcow2", "vmdk"),
                cache,
                aio,
                readOnly,
                fields.choice("discard", "ignore", "on").equals(Optional.of("on")),
                fields.flag("detect_zeroes", true));
    }

    private static Map<String, String> properties(Fields fields, Bus bus, boolean cdrom) throws InvalidSetting {
        var properties = new TreeMap<String, String>();
        fields.matching("serial", "[A-Za-z0-9_.:+-]{1,20}", "up to 20 letters, digits and _.:+-")
                .ifPresent(serial -> properties.put("serial", serial));
        fields.choice("werror", "enospc", "ignore", "report", "stop")
                .ifPresent(action -> properties.put("werror", action));
        fields.choice("rerror", "ignore", "report", "stop").ifPresent(action -> properties.put("rerror", action));
        if (bus != Bus.VIRTIO) {
            fields.matching("wwn", "0x\\p{XDigit}{16}", "0x and 16 hexadecimal digits")
                    .ifPresent(wwn -> properties.put("wwn", wwn));
            if (fields.flag("ssd", false) && !cdrom) {
                properties.put("rotation_rate", "1");
            }
        }
        return properties;
    }
}
