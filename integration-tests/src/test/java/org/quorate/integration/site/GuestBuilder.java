package org.quorate.integration.site;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;

/** Describes a VM. The default is that of Proxmox VE's wizard, with BIOS and two raw SCSI disks on the storage {@code local-dir}. */
public final class GuestBuilder {
    private final Site site;
    private final int id;
    private final List<String> options = new ArrayList<>();
    private final List<String> settings = new ArrayList<>();

    GuestBuilder(Site site, int id) {
        this.site = site;
        this.id = id;
    }

    /** Selects the storage of all disks, such as {@code shared}. */
    public GuestBuilder storage(String name) {
        return option("--storage", name);
    }

    /** Selects {@code raw} or {@code qcow2}. */
    public GuestBuilder format(String format) {
        return option("--format", format);
    }

    /** Selects {@code scsi}, {@code virtio}, {@code sata} or {@code ide}. */
    public GuestBuilder bus(String bus) {
        return option("--bus", bus);
    }

    /** Selects OVMF with an EFI disk, without Secure Boot. */
    public GuestBuilder uefi() {
        return option("--uefi");
    }

    public GuestBuilder withoutIothread() {
        return option("--no-iothread");
    }

    public GuestBuilder withOneDisk() {
        return option("--one-disk");
    }

    /** Sets any key of the VM's configuration, such as {@code machine}. */
    public GuestBuilder set(String key, String value) {
        settings.addAll(List.of("--" + key, value));
        return this;
    }

    /** Creates the VM without starting it. */
    public Guest createOn(Node node) {
        node.run("/opt/site/create-guest " + words(options) + " " + id + " " + words(settings));
        return new Guest(site, id);
    }

    /** Creates and starts the VM, and waits until it writes. */
    public Guest startOn(Node node) {
        var guest = createOn(node);
        node.run("qm start " + id);
        guest.awaitProgress();
        return guest;
    }

    private GuestBuilder option(String... arguments) {
        options.addAll(List.of(arguments));
        return this;
    }

    private static String words(List<String> arguments) {
        return arguments.stream().map(Scripts::quote).collect(joining(" "));
    }
}
