package org.quorate.guest.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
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
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Checks the volumes that a request names, allocates those of the form {@code STORAGE:GiB}, and can delete them again. */
final class NewVolumes {
    private static final Logger LOG = System.getLogger(NewVolumes.class.getName());

    private static final long TPM_BYTES = 4 << 20;
    private static final long ARM_EFI_BYTES = 64 << 20;

    private final GuestHost host;
    private final GuestId guest;
    private final Map<String, Volume> allocated = new TreeMap<>();

    private final Map<String, ImportSource> imports = new TreeMap<>();
    private final Listener listener;

    /** Learns of a volume before it is filled. */
    @FunctionalInterface
    interface Listener {
        void allocated(Volume volume) throws GuestException, InterruptedException;
    }

    NewVolumes(GuestHost host, GuestId guest, Listener listener) {
        this.listener = listener;
        this.host = host;
        this.guest = guest;
    }

    /** Checks the disks among some settings, and adds the size to each that exists and the type to a new EFI disk. Changes no storage. */
    void check(Map<String, String> settings) throws GuestException, InterruptedException {
        new Snippets(host, guest).hook(settings);
        for (var disk : Disks.valid(guest.type(), settings)) {
            try {
                if (ImportSource.of(disk).isPresent()) {
                    settings.put(disk.key(), checkImport(disk).format());
                } else if (Disks.requestsCloudInit(disk)) {
                    if (!disk.key().matches("(ide|sata|scsi)[0-9]+")) {
                        throw invalid(disk, "a cloud-init drive must be ideN, sataN or scsiN of a VM");
                    }
                    requireStorage(disk, disk.volumeId().orElseThrow().storage());
                } else if (disk.requestedBytes().isPresent()) {
                    checkRequest(disk);
                    if (disk.key().equals("efidisk0") && !disk.options().containsKey("efitype")) {
                        // A missing efitype means 2m, for which Debian 13 has no firmware.
                        settings.put(
                                disk.key(), disk.withOption("efitype", "4m").format());
                    }
                } else if (!disk.isEmpty() && !(disk.isCloudInit() && Disks.isOwned(guest, disk))) {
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
        requireStorage(disk, disk.volumeId().orElseThrow().storage());
    }

    private GuestDisk checkImport(GuestDisk disk) throws GuestException, StorageException, InterruptedException {
        if (!guest.isVm() || disk.isCdrom() || disk.key().equals("vmstate")) {
            throw invalid(disk, "only the disk of a VM can be imported; omit import-from");
        }
        if (disk.requestedBytes().orElse(-1) != 0) {
            throw invalid(
                    disk,
                    "an imported disk has the size of its image; use STORAGE:0,import-from=SOURCE, and resize it later");
        }
        requireStorage(disk, disk.volumeId().orElseThrow().storage());
        var source = new ImportSource(host, guest, ImportSource.of(disk).orElseThrow());
        source.check();
        imports.put(disk.key(), source);
        return disk.withOption(ImportSource.OPTION, "");
    }

    /** Checks that a storage takes the disks of this type of guest. */
    void requireStorage(GuestDisk disk, String id) throws GuestException {
        var content = guest.isVm() ? "images" : "rootdir";
        var storage = host.files()
                .view()
                .storages()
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
        if (disk.isCloudInit()) {
            throw invalid(disk, disk.volume() + " is the cloud-init drive of another guest; use STORAGE:cloudinit");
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
        var blank = new ArrayList<String>();
        for (var disk : Disks.valid(guest.type(), settings)) {
            var storage = disk.volumeId().map(VolumeId::storage).orElse("");
            var source = imports.get(disk.key());
            if (source != null) {
                settings.put(disk.key(), source.copy(disk, this, log).format());
            } else if (Disks.requestsCloudInit(disk)) {
                settings.put(disk.key(), addCloudInit(disk, storage, log).format());
            } else if (disk.requestedBytes().isPresent()) {
                var format = Optional.ofNullable(disk.options().get("format"));
                boolean arm = "aarch64"
                        .equals(settings.getOrDefault("arch", base.settings().get("arch")));
                long bytes = arm && disk.key().equals("efidisk0") ? ARM_EFI_BYTES : bytes(disk);
                settings.put(
                        disk.key(),
                        attach(disk, add(disk, storage, format, bytes, log)).format());
                blank.add(disk.key());
            } else {
                new GuestClaims(host, guest).attach(disk);
            }
        }
        var all = new TreeMap<>(base.settings());
        all.putAll(settings);
        for (var key : blank) {
            host.runtime(guest.type()).initialize(new GuestSpec(guest.id(), all, base.raw(), allocated), key, log);
        }
    }

    /** Allocates and activates an empty volume for a drive. For a container, the size 0 creates a directory. */
    Volume add(GuestDisk disk, String storage, Optional<String> format, long bytes, Consumer<String> log)
            throws GuestException, InterruptedException {
        var effective = guest.isVm()
                ? format.or(() -> Optional.of("raw").filter(_ -> Disks.isFirmwareState(disk)))
                : Optional.of(bytes == 0 ? "subvol" : "raw");
        try {
            // swtpm shortens its file, but needs the whole size on a block device.
            var volume = allocate(
                    storage, effective, Math.max(wholeBlocks(bytes), disk.key().equals("tpmstate0") ? TPM_BYTES : 0));
            register(disk, volume, log);
            var active = host.volumes().activate(volume.id());
            allocated.put(disk.key(), active);
            return active;
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, disk.key() + ": " + e.getMessage());
        }
    }

    /** Copies an active volume, by default in its own format, and returns the drive with the copy. */
    GuestDisk addCopy(
            GuestDisk disk,
            String storage,
            Optional<String> format,
            Volume source,
            long bytesPerSecond,
            Consumer<String> log)
            throws GuestException, InterruptedException {
        var wanted = format.filter(_ -> !Disks.isFirmwareState(disk)).orElse(source.format());
        var volume = add(disk, storage, formatOn(storage, wanted), source.bytes(), log);
        if (format.isPresent() && !format.get().equals(wanted)) {
            log.accept(disk.key() + ": keeps the format " + wanted + ", because EFI and TPM state is not converted");
        } else if (format.isPresent() && !volume.format().equals(wanted)) {
            log.accept(disk.key() + ": storage '" + storage + "' holds only " + volume.format() + " volumes");
        }
        try {
            host.volumes().copy(source, volume, bytesPerSecond, log);
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, disk.key() + ": " + e.getMessage());
        }
        return attach(disk.withOption("shared", ""), volume);
    }

    /** Returns a format if the storage holds files, and so offers a choice. */
    Optional<String> formatOn(String storage, String format) throws GuestException {
        return host.files()
                .view()
                .storages()
                .find(storage)
                .filter(found -> found.path().isPresent())
                .map(_ -> format);
    }

    /** Returns the drive with the guest's cloud-init volume on a storage, which is allocated unless it exists. */
    GuestDisk addCloudInit(GuestDisk disk, String storage, Consumer<String> log)
            throws GuestException, InterruptedException {
        var drive = disk.withOption("format", "").withOption("size", "");
        try {
            for (var volume : host.volumes().list(storage)) {
                var existing = drive.withVolume(volume.id());
                if (existing.isCloudInit() && Disks.isOwned(guest, existing)) {
                    return existing;
                }
            }
            var name = Optional.of("vm-" + guest.id() + "-cloudinit");
            var volume = host.claim(guest).allocate(storage, name, Optional.of("raw"), CloudInit.VOLUME_BYTES);
            register(disk, volume, log);
            return drive.withVolume(volume.id());
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, disk.key() + ": " + e.getMessage());
        }
    }

    private void register(GuestDisk disk, Volume volume, Consumer<String> log)
            throws GuestException, InterruptedException {
        allocated.put(disk.key(), volume);
        log.accept(disk.key() + ": allocated " + volume.id());
        listener.allocated(volume);
        host.active().add(guest, List.of(volume.id()));
    }

    /** Returns a drive with a new volume. */
    static GuestDisk attach(GuestDisk disk, Volume volume) {
        var drive = disk.withVolume(volume.id()).withOption("format", "");
        return disk.isUnused() ? drive : drive.withSize(volume.bytes());
    }

    /** Rounds a size up as direct I/O needs it. */
    static long wholeBlocks(long bytes) {
        return Math.ceilDiv(bytes, 4096) * 4096;
    }

    /** Skips the names that the configuration has. After a recovery, their volumes can exist only on the failed node. */
    private Volume allocate(String storage, Optional<String> format, long bytes)
            throws GuestException, StorageException, InterruptedException {
        var taken = host.files().find(guest.id()).map(file -> Disks.all(file.config())).orElse(List.of()).stream()
                .map(GuestDisk::volume)
                .toList();
        var volume = host.claim(guest).allocate(storage, Optional.empty(), format, bytes);
        if (!taken.contains(volume.id())) {
            return volume;
        }
        try {
            return allocate(storage, format, bytes); // The storage chooses the next name while this one exists.
        } finally {
            host.volumes().free(volume.id());
        }
    }

    /** Throws unless the operation still has its claims and its new volumes. Call this before a configuration comes to depend on them. */
    void confirm() throws GuestException, InterruptedException {
        new GuestClaims(host, guest).confirm(allocated);
    }

    /** Returns the new volumes by key. */
    Map<String, Volume> allocated() {
        return allocated;
    }

    /** As in Proxmox VE, the EFI variables and the TPM state have fixed sizes. */
    private static long bytes(GuestDisk disk) {
        if (disk.key().equals("efidisk0")) {
            return ("4m".equals(disk.options().get("efitype")) ? 528 : 128) * 1024L;
        }
        return disk.key().equals("tpmstate0")
                ? TPM_BYTES
                : disk.requestedBytes().orElseThrow();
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
