package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Checks the volumes that a request names, allocates those of the form {@code STORAGE:GiB}, and can delete them again. */
final class NewVolumes {
    private static final Logger LOG = System.getLogger(NewVolumes.class.getName());

    private final GuestHost host;
    private final GuestId guest;
    private final Map<String, Volume> allocated = new TreeMap<>();

    NewVolumes(GuestHost host, GuestId guest) {
        this.host = host;
        this.guest = guest;
    }

    /** Checks the disks among some settings, and adds the size to each that exists and the type to a new EFI disk. Changes no storage. */
    void check(Map<String, String> settings) throws GuestException, InterruptedException {
        for (var disk : Disks.valid(guest.type(), settings)) {
            try {
                if (disk.requestedBytes().isPresent()) {
                    checkRequest(disk);
                    if (disk.key().equals("efidisk0") && !disk.options().containsKey("efitype")) {
                        // A missing efitype means 2m, for which Debian 13 has no firmware.
                        settings.put(
                                disk.key(), disk.withOption("efitype", "4m").format());
                    }
                } else if (!disk.isEmpty()) {
                    settings.put(disk.key(), checkExisting(disk).format());
                }
            } catch (StorageException e) {
                throw invalid(disk, String.valueOf(e.getMessage()));
            }
        }
    }

    private void checkRequest(GuestDisk disk) throws GuestException {
        if (disk.isCdrom() || disk.isUnused() || disk.key().equals("vmstate")) {
            throw invalid(disk, "a new volume cannot be allocated here; name an existing one");
        }
        if (guest.isVm() && bytes(disk) == 0) {
            throw invalid(disk, "the size must be greater than 0 GiB");
        }
        var id = disk.volumeId().orElseThrow().storage();
        var content = guest.isVm() ? "images" : "rootdir";
        var storage = StorageConfig.parse(host.files().bytes(StorageConfig.FILE))
                .find(id)
                .orElseThrow(() -> invalid(disk, "storage '" + id + "' does not exist; see storage.cfg"));
        if (!storage.content().contains(content)) {
            throw invalid(
                    disk,
                    "storage '" + id + "' does not have the content type " + content
                            + "; add it, or use another storage");
        }
    }

    private GuestDisk checkExisting(GuestDisk disk) throws GuestException, StorageException, InterruptedException {
        if (disk.volumeId().isEmpty() && !disk.isHostPath()) {
            throw invalid(
                    disk, "'" + disk.volume() + "' is not a volume; use STORAGE:NAME, STORAGE:GiB or an absolute path");
        }
        var volume = Disks.requireExisting(host.volumes(), guest, disk);
        if (disk.volumeId().isPresent()) {
            if (!Set.of("images", "rootdir", guest.isVm() && disk.isCdrom() ? "iso" : "")
                    .contains(volume.content())) {
                var remedy = volume.content().equals("iso") && guest.isVm() ? "add media=cdrom" : "use a disk image";
                throw invalid(disk, disk.volume() + " has the content type " + volume.content() + "; " + remedy);
            }
            // A guest can write a qcow2 header into a raw disk, and name any file of the host as its backing file.
            var format = volume.format().equals("iso") ? "raw" : volume.format();
            if (!disk.options().getOrDefault("format", format).equals(format)) {
                throw invalid(disk, disk.volume() + " has the format " + format + "; remove the option format");
            }
        }
        return disk.isUnused() || volume.bytes() == 0 ? disk : disk.withSize(volume.bytes());
    }

    /**
     * Allocates and initializes the requested volumes, and puts their IDs into the settings.
     *
     * @param base the guest's other settings
     */
    void allocate(Map<String, String> settings, GuestSpec base, Consumer<String> log)
            throws GuestException, InterruptedException {
        for (var disk : Disks.valid(guest.type(), settings)) {
            if (disk.requestedBytes().isEmpty()) {
                continue;
            }
            try {
                var storage = disk.volumeId().orElseThrow().storage();
                var volume = allocate(storage, disk);
                allocated.put(disk.key(), volume);
                log.accept(disk.key() + ": allocated " + volume.id());
                settings.put(
                        disk.key(),
                        disk.withVolume(volume.id())
                                .withOption("format", "")
                                .withSize(volume.bytes())
                                .format());
                host.active().add(guest, List.of(volume.id()));
                allocated.put(disk.key(), host.volumes().activate(volume.id()));
            } catch (StorageException e) {
                throw guest.error(Kind.FAILED, disk.key() + ": " + e.getMessage());
            }
        }
        var all = new TreeMap<>(base.settings());
        all.putAll(settings);
        for (var key : allocated.keySet()) {
            host.runtime(guest.type()).initialize(new GuestSpec(guest.id(), all, base.raw(), allocated), key, log);
        }
    }

    /** Skips the names that the configuration has. After a recovery, their volumes can exist only on the failed node. */
    private Volume allocate(String storage, GuestDisk disk)
            throws GuestException, StorageException, InterruptedException {
        var taken = host.files().find(guest.id()).map(file -> Disks.all(file.config())).orElse(List.of()).stream()
                .map(GuestDisk::volume)
                .toList();
        var volume = host.volumes().allocate(storage, guest.id(), Optional.empty(), format(disk), bytes(disk));
        if (!taken.contains(volume.id())) {
            return volume;
        }
        try {
            return allocate(storage, disk); // The storage chooses the next name while this one exists.
        } finally {
            host.volumes().free(volume.id());
        }
    }

    /** Returns the new volumes by key. */
    Map<String, Volume> allocated() {
        return allocated;
    }

    private Optional<String> format(GuestDisk disk) {
        if (!guest.isVm()) {
            return Optional.of(bytes(disk) == 0 ? "subvol" : "raw");
        }
        return Optional.ofNullable(
                disk.options().getOrDefault("format", disk.key().equals("efidisk0") ? "raw" : null));
    }

    /** As in Proxmox VE, the firmware determines the size of its variable store. */
    private static long bytes(GuestDisk disk) {
        if (disk.key().equals("efidisk0")) {
            return ("4m".equals(disk.options().get("efitype")) ? 528 : 128) * 1024L;
        }
        return disk.requestedBytes().orElseThrow();
    }

    /** Deletes the new volumes, and reports those that remain. */
    void rollBack(Consumer<String> log) throws InterruptedException {
        for (var volume : allocated.values()) {
            try {
                host.volumes().free(volume.id());
                log.accept("deleted volume " + volume.id());
            } catch (StorageException e) {
                var message =
                        guest + ": the new volume " + volume.id() + " remains; delete it by hand: " + e.getMessage();
                LOG.log(Level.WARNING, message);
                log.accept(message);
            }
        }
    }

    private GuestException invalid(GuestDisk disk, String problem) {
        return guest.error(Kind.INVALID, disk.key() + ": " + problem);
    }
}
