package org.quorate.guest.service;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Performs one request to destroy a guest. The file is deleted last, so that a failed attempt can be repeated. */
final class Destruction {
    private static final String LOCK = "destroyed";

    private final GuestHost host;
    private final Memberships memberships;
    private final GuestId guest;
    private final boolean purge;
    private final boolean unreferenced;
    private final boolean skipLock;

    Destruction(GuestHost host, Memberships memberships, Caller caller, GuestId guest, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.memberships = memberships;
        this.guest = guest;
        Privileges.require(caller, guest.aclPath(), "VM.Allocate");
        var parameters = new Parameters(guest, request);
        purge = parameters.flag("purge", false);
        unreferenced = parameters.flag("destroy-unreferenced-disks", false);
        skipLock = parameters.skipLock(caller);
        parameters.requireNoOthers();
        check();
    }

    private GuestFile check() throws GuestException, InterruptedException {
        var file = host.files().committed(guest);
        if (file.isSet("protection")) {
            throw guest.error(
                    Kind.CONFLICT,
                    "protection forbids destroying it; run " + guest.command("set", "--protection 0") + " first");
        }
        if (!skipLock && !LOCK.equals(file.settings().get("lock"))) {
            file.requireUnlocked();
        }
        if (!purge && memberships.haEntry(guest).isPresent()) {
            throw new GuestException(Kind.CONFLICT, guest + " is an HA resource; remove it from HA, or use purge");
        }
        var jobs = memberships.replicationJobs(guest);
        if (!purge && !jobs.isEmpty()) {
            throw new GuestException(
                    Kind.CONFLICT,
                    guest + " has the replication job " + jobs.getFirst() + "; delete the job, or use purge");
        }
        if (host.activity(guest).isPresent()) {
            throw new GuestException(Kind.CONFLICT, guest + " is running; stop it first with " + guest.command("stop"));
        }
        memberships.requireAccounts(guest);
        return file;
    }

    void perform(Consumer<String> log) throws GuestException, InterruptedException {
        try (var reserved = host.reserve(guest, "destroy", GuestHost.BUSY_TIMEOUT)) {
            var file = check();
            var volumes = ownedVolumes(file, log);
            new GuestClaims(host, guest).delete(volumes, log);
            for (var volume : volumes) {
                var user = Disks.user(host, guest, volume, List.of());
                if (user.isPresent()) {
                    throw guest.error(
                            Kind.CONFLICT,
                            user.get() + " uses its volume " + volume + "; detach the volume there first");
                }
            }
            if (purge) {
                memberships.purge(guest, log);
            }
            reserved.update(Map.of("lock", LOCK));
            reserved.cleanUp(log);
            for (var volume : volumes) {
                try {
                    host.volumes().free(volume);
                    log.accept("deleted volume " + volume);
                } catch (StorageException e) {
                    throw guest.error(Kind.FAILED, e.getMessage() + "; correct this and destroy the guest again");
                }
            }
            host.files().delete(guest, guest.firewallPath());
            memberships.removeAccess(guest);
            host.files().delete(guest, file.path());
            host.record(guest, "destroyed", Severity.INFO, guest + " was destroyed");
        }
    }

    /** Lists the volumes to delete. Fails before anything is deleted if one of their storages is unavailable. */
    private Set<String> ownedVolumes(GuestFile file, Consumer<String> log) throws GuestException, InterruptedException {
        var volumes = new TreeSet<String>();
        var storages = host.files().view().storages();
        try {
            for (var disk : Disks.all(file.config())) {
                if (Disks.isOwned(guest, disk)
                        && storages.find(disk.volumeId().orElseThrow().storage())
                                .isPresent()) {
                    host.volumes().find(disk.volume()).ifPresent(_ -> volumes.add(disk.volume()));
                } else if (!disk.isEmpty() && !disk.isCdrom()) {
                    log.accept("keeping " + disk.volume() + ", which is not a volume of " + guest
                            + " on a configured storage");
                }
            }
            for (var storage : unreferenced ? storages.storages() : List.<StorageDefinition>of()) {
                if (storage.isOn(host.files().node())
                        && !storage.section().isSet("disable")
                        && !Collections.disjoint(storage.content(), Set.of("images", "rootdir"))) {
                    search(storage.id(), log).stream()
                            .map(Volume::id)
                            .filter(id -> Disks.isOwned(guest, new GuestDisk("unused0", id, Map.of())))
                            .forEach(volumes::add);
                }
            }
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, e.getMessage() + "; nothing was deleted");
        }
        return volumes;
    }

    private List<Volume> search(String storage, Consumer<String> log) throws InterruptedException {
        try {
            return host.volumes().list(storage);
        } catch (StorageException e) {
            log.accept("unreferenced disks may remain: " + e.getMessage());
            return List.of();
        }
    }
}
