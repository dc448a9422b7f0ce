package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;

/** Finds the volumes that a configuration refers to. */
final class Disks {
    private Disks() {}

    static GuestDisk parse(GuestId guest, String key, String value) throws GuestException {
        try {
            return GuestDisk.parse(key, value);
        } catch (FormatException e) {
            throw guest.error(Kind.INVALID, e);
        }
    }

    /** Returns the disks that a running guest uses and that have a volume. */
    static List<GuestDisk> attached(GuestId guest, Map<String, String> settings) throws GuestException {
        var disks = new ArrayList<GuestDisk>();
        for (var setting : new TreeMap<>(settings).entrySet()) {
            if (GuestDisk.isDisk(guest.type(), setting.getKey())
                    && !setting.getKey().startsWith("unused")) {
                disks.add(parse(guest, setting.getKey(), setting.getValue()));
            }
        }
        disks.removeIf(GuestDisk::isEmpty);
        return disks;
    }

    /** Returns the disks that can be parsed. An invalid one must not prevent the change that corrects it. */
    static List<GuestDisk> valid(GuestType type, Map<String, ?> settings) {
        var disks = new ArrayList<GuestDisk>();
        settings.forEach((key, value) -> {
            try {
                if (GuestDisk.isDisk(type, key)) {
                    disks.add(GuestDisk.parse(key, String.valueOf(value)));
                }
            } catch (FormatException _) {
                // a start reports it
            }
        });
        return disks;
    }

    /** Returns the current and the pending disks. */
    static List<GuestDisk> live(GuestConfig config) {
        var disks = valid(config.type(), config.current().values());
        disks.addAll(valid(config.type(), config.pending()));
        return disks;
    }

    /** Returns the disks of all sections, including snapshots. */
    static List<GuestDisk> all(GuestConfig config) {
        return withSnapshots(config, live(config));
    }

    /** Returns the disks of all sections once the pending changes are applied. */
    static List<GuestDisk> afterNextStart(GuestConfig config) {
        return withSnapshots(config, valid(config.type(), config.next().values()));
    }

    private static List<GuestDisk> withSnapshots(GuestConfig config, List<GuestDisk> disks) {
        config.snapshots().values().forEach(snapshot -> disks.addAll(valid(config.type(), snapshot.values())));
        return disks;
    }

    /** Returns whether a volume is a disk image of the guest, and so is deleted with it. A backup of the guest is not. */
    static boolean isOwned(GuestId guest, GuestDisk disk) {
        return imageOwner(disk).equals(Optional.of(guest.id()));
    }

    /** Returns whether a drive has a volume on a storage that the guest writes to. */
    static boolean hasData(GuestDisk disk) {
        return disk.volumeId().isPresent() && !disk.isCdrom();
    }

    /** Returns an attached disk that the guest owns and may change. */
    static GuestDisk requireOwn(GuestFile file, String key) throws GuestException {
        var guest = file.guest();
        if (file.isSet("template")) {
            throw guest.error(Kind.CONFLICT, "the disks of a template cannot change; use a clone");
        }
        var disks = attached(guest, file.settings());
        disks.removeIf(disk -> !hasData(disk) || !isOwned(guest, disk));
        return disks.stream()
                .filter(disk -> disk.key().equals(key))
                .findFirst()
                .orElseThrow(() -> guest.error(
                        Kind.INVALID,
                        "disk '" + key + "' is not one of the guest's own attached disks, which are "
                                + disks.stream().map(GuestDisk::key).toList()));
    }

    static boolean isFirmwareState(GuestDisk disk) {
        return disk.key().equals("efidisk0") || disk.key().equals("tpmstate0");
    }

    static boolean requestsCloudInit(GuestDisk disk) {
        return disk.volumeId().map(VolumeId::name).equals(Optional.of("cloudinit"));
    }

    /** Returns whether all nodes see the same data under a disk's name. */
    static boolean isShared(GuestDisk disk, StorageConfig storages) {
        return disk.flag("shared", false)
                || disk.volumeId()
                        .flatMap(id -> storages.find(id.storage()))
                        .filter(StorageDefinition::isShared)
                        .isPresent();
    }

    static Optional<Long> imageOwner(GuestDisk disk) {
        return disk.volumeId().filter(id -> !id.name().startsWith("backup/")).flatMap(VolumeId::owner);
    }

    /** Names what would still use a volume if the guest had only the {@code kept} disks. */
    static Optional<String> user(GuestHost host, GuestId guest, String volume, List<GuestDisk> kept)
            throws GuestException, InterruptedException {
        try {
            return host.volumes()
                    .findUser(
                            volume,
                            guest.id(),
                            kept.stream().map(GuestDisk::volume).toList());
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, "cannot delete " + volume + ": " + e.getMessage());
        }
    }

    static Volume requireExisting(Volumes volumes, GuestId guest, GuestDisk disk)
            throws GuestException, StorageException, InterruptedException {
        if (disk.volume().matches("[^/:]+:[0-9.]+[KMGT]i?B?")) {
            throw guest.error(
                    Kind.INVALID,
                    disk.key() + ": give the size of a new volume in GiB and without a unit, such as local:8");
        }
        var volume = volumes.find(disk.volume());
        if (volume.isPresent()) {
            return volume.get();
        }
        var remedy = disk.volumeId()
                .filter(_ -> !disk.isCdrom() && !disk.isUnused() && !disk.key().equals("ostemplate"))
                .map(id -> "to allocate a new volume of 8 GiB, use --" + disk.key() + " " + id.storage() + ":8")
                .orElse("check the name");
        throw guest.error(Kind.INVALID, disk.key() + ": volume " + disk.volume() + " does not exist; " + remedy);
    }
}
