package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.VolumeClaim.Use;

/** Claims the volumes of a reserved guest, and keeps the claims of running guests in line with their processes. */
record GuestClaims(GuestHost host, GuestId guest) {
    private static final System.Logger LOG = System.getLogger(GuestClaims.class.getName());

    /** Claims the disks of a guest that has no process here, and is about to start. */
    void start(Map<String, String> settings, Consumer<String> log) throws GuestException, InterruptedException {
        var volumes = written(settings);
        if (volumes.isEmpty()) {
            return;
        }
        host.active().add(guest, List.of()); // With a record, the monitor ends the claims if the start fails.
        try {
            host.volumes()
                    .markStopped(
                            guest.id()); // The claims of a process that has exited would exempt it from the checks.
            host.claim(guest).add(volumes, Use.RUN, log);
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, e);
        }
    }

    /** Claims the disks of a guest that arrives by migration, and may still run on its source. The monitor takes over once it has a process. */
    void receive(Map<String, String> settings) throws GuestException, InterruptedException {
        var volumes = written(settings);
        try {
            if (!volumes.isEmpty()) {
                host.claim(guest).add(volumes, Use.ATTACH, _ -> {});
            }
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, e);
        }
    }

    private List<String> written(Map<String, String> settings) throws GuestException {
        return Disks.attached(guest, settings).stream()
                .filter(disk -> !isReadOnly(disk) || (disk.isCloudInit() && Disks.isOwned(guest, disk)))
                .map(GuestDisk::volume)
                .toList();
    }

    /** Like a CD-ROM, a read-only disk can be copied while guests run on it, and only the configuration protects it from deletion. */
    private static boolean isReadOnly(GuestDisk disk) {
        return !Disks.hasData(disk) || disk.flag("ro", false);
    }

    /** Claims a disk that only the guest's own process on this node may write to. */
    void read(GuestDisk disk) throws GuestException, InterruptedException {
        try {
            if (host.activity(guest).isEmpty()) {
                host.volumes().markStopped(guest.id());
            } else {
                if (!host.volumes().markedRunning().contains(guest.id())) {
                    markRunning();
                }
                host.volumes().markRunning(guest.id(), isReadOnly(disk) ? List.of() : List.of(disk.volume()));
            }
            host.claim(guest)
                    .add(
                            List.of(disk.volume()),
                            Use.READ,
                            line -> LOG.log(System.Logger.Level.WARNING, guest + ": " + line));
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, disk.key() + ": " + e.getMessage());
        }
    }

    /** Keeps other nodes from deleting or pruning the archive of a restore. A path of the host has no claims. */
    void readArchive(String archive, Consumer<String> log) throws GuestException, InterruptedException {
        try {
            host.claim(guest).add(List.of(archive), Use.READ, log);
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, e);
        }
    }

    /** Claims an existing volume that a setting is about to name. It may have been deleted since the request was checked. */
    void attach(GuestDisk disk) throws GuestException, InterruptedException {
        if (!Disks.hasData(disk) || disk.isCloudInit()) {
            return;
        }
        try {
            host.claim(guest).add(List.of(disk.volume()), Use.ATTACH, _ -> {});
            Disks.requireExisting(host.volumes(), guest, disk);
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, disk.key() + ": " + e.getMessage());
        }
    }

    /** Claims volumes before the first of them is deleted, so that another user of the last one cannot leave the guest half destroyed. */
    void delete(Collection<String> volumes, Consumer<String> log) throws GuestException, InterruptedException {
        try {
            if (!volumes.isEmpty()) {
                host.claim(guest).add(volumes, Use.DELETE, log);
            }
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, e.getMessage() + "; nothing was deleted");
        }
    }

    /** Throws unless the operation's claims hold, and the new volumes exist. */
    void confirm(Map<String, Volume> created) throws GuestException, InterruptedException {
        try {
            var claim = host.reservations().existingClaim(guest);
            if (claim.isPresent()) {
                claim.get().check();
            }
            for (var volume : created.entrySet()) {
                var id = volume.getValue().id();
                if (host.volumes().find(id).isEmpty()) {
                    throw new StorageException(
                            volume.getKey() + ": the new volume " + id + " was deleted meanwhile; try again");
                }
            }
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, e);
        }
    }

    /** The record survives an edit of the configuration, but also lists the sources of the guest's imports. */
    private void markRunning() throws GuestException {
        var writable = host.files().find(guest.id()).map(file -> Disks.live(file.config())).orElse(List.of()).stream()
                .collect(Collectors.toMap(GuestDisk::volume, disk -> !disk.flag("ro", false), Boolean::logicalOr));
        var volumes = host.active().read(guest).stream()
                .filter(volume ->
                        writable.getOrDefault(volume, Disks.isOwned(guest, new GuestDisk("unused0", volume, Map.of()))))
                .toList();
        try {
            host.volumes().markRunning(guest.id(), volumes);
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, e);
        }
    }

    /** Claims the volumes of running guests that have no claims, as after a live migration or an upgrade from release 0.3.0. */
    static void restore(GuestHost host, List<GuestId> running) throws GuestException {
        var storage = host.storage().get();
        if (storage.isEmpty()) {
            return;
        }
        var marked = storage.get().markedRunning();
        for (var guest : running) {
            if (!marked.contains(guest.id()) && !host.reservations().isHeld(guest)) {
                new GuestClaims(host, guest).markRunning();
            }
        }
    }

    /** Ends the claims of guests that have neither a process nor a record, as after a reboot. The others end with their cleanup. */
    static void dropUnused(GuestHost host) {
        host.storage().get().ifPresent(storage -> {
            try {
                var unused = new ArrayList<>(storage.markedRunning());
                unused.removeAll(
                        host.active().guests().stream().map(GuestId::id).collect(Collectors.toSet()));
                for (long id : unused) {
                    var guest = new GuestId(GuestType.QEMU, id); // A reservation covers the ID, whatever the type.
                    if (host.reservations().tryAcquire(guest, "cleanup")) {
                        try {
                            if (!hasProcess(host, id)) {
                                storage.markStopped(id);
                            }
                        } finally {
                            host.reservations().release(guest);
                        }
                    }
                }
            } catch (GuestException e) {
                LOG.log(System.Logger.Level.WARNING, "cannot release the volumes of stopped guests: " + e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** A runtime that is not loaded cannot be asked, but each guest that it has started since the boot has a record. */
    private static boolean hasProcess(GuestHost host, long id) throws GuestException, InterruptedException {
        for (var type : GuestType.values()) {
            var guest = new GuestId(type, id);
            if (host.active().guests().contains(guest)
                    || (host.runtimes().apply(type).isPresent()
                            && host.activity(guest).isPresent())) {
                return true;
            }
        }
        return false;
    }
}
