package org.quorate.integration.site;

import static org.quorate.integration.packages.Debian.BOOKWORM;
import static org.quorate.integration.packages.Debian.TRIXIE;

import java.util.List;
import org.quorate.integration.packages.Debian;

/** A row of the guest matrix. The release selects QEMU 7.2 or 10. */
record Hardware(Debian release, String bios, String machine, String bus, boolean iothread, String format, int disks) {
    /** Has every pair of values that can occur together. */
    static final List<Hardware> MATRIX = List.of(
            wizard(BOOKWORM),
            new Hardware(BOOKWORM, "ovmf", "q35", "virtio", true, "qcow2", 1),
            new Hardware(BOOKWORM, "seabios", "pc", "sata", false, "qcow2", 1),
            new Hardware(BOOKWORM, "ovmf", "pc", "ide", false, "qcow2", 2),
            wizard(TRIXIE),
            new Hardware(TRIXIE, "ovmf", "q35", "scsi", false, "qcow2", 1),
            new Hardware(TRIXIE, "seabios", "pc", "virtio", false, "raw", 2),
            new Hardware(TRIXIE, "ovmf", "q35", "sata", false, "raw", 2),
            new Hardware(TRIXIE, "seabios", "q35", "ide", false, "raw", 1));

    /** Returns the defaults of Proxmox VE's wizard, with a second disk. */
    static Hardware wizard(Debian release) {
        return new Hardware(release, "seabios", "pc", "scsi", true, "raw", 2);
    }

    List<Object> values() {
        return List.of(release, bios, machine, bus, iothread, format, disks);
    }

    GuestBuilder configure(GuestBuilder guest) {
        guest.bus(bus).format(format).set("machine", machine).set("ide3", "local-dir:cloudinit");
        if (bios.equals("ovmf")) {
            guest.uefi().set("tpmstate0", "local-dir:1,version=v2.0");
        }
        if (!iothread) {
            guest.withoutIothread();
        }
        return disks == 1 ? guest.withOneDisk() : guest;
    }
}
