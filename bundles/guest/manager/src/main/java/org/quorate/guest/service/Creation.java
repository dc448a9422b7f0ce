package org.quorate.guest.service;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.access.Pool;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Performs one request to create a guest. The constructor checks the request. */
final class Creation {
    private static final int DEFAULT_ROOTFS_GIB = 4;

    private final GuestHost host;
    private final GuestId guest;
    private final Memberships memberships;
    private final Optional<String> pool;
    private final Optional<GuestDisk> template;
    private final boolean start;
    private final Map<String, String> settings;
    private final NewVolumes volumes;

    Creation(GuestHost host, Memberships memberships, Caller caller, GuestId guest, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.guest = guest;
        this.memberships = memberships;
        var parameters = new Parameters(guest, request);
        pool = parameters.text("pool");
        if (pool.isPresent() && !pool.get().matches(Pool.NAME)) {
            throw parameters.invalid("'" + pool.get() + "' is not the name of a pool");
        }
        var privileges = new Privileges(caller, guest, pool, host.files());
        privileges.require("VM.Allocate");
        if (guest.id() < GuestId.MIN || guest.id() > GuestId.MAX) {
            throw parameters.invalid("the ID must be from " + GuestId.MIN + " to " + GuestId.MAX);
        }
        start = parameters.flag("start", false);
        var storage = parameters.text("storage").orElse(StorageConfig.LOCAL);
        if (!storage.matches(StorageConfig.ID)) {
            throw parameters.invalid("'" + storage + "' is not the ID of a storage");
        }
        template = guest.isVm()
                ? Optional.empty()
                : parameters.text("ostemplate").map(volume -> new GuestDisk("ostemplate", volume, Map.of()));
        var requested = parameters.rest();
        if (!guest.isVm()) {
            requested.putIfAbsent("rootfs", storage + ":" + DEFAULT_ROOTFS_GIB);
            requested.putIfAbsent("unprivileged", "1");
        }
        // A size without a storage uses the default storage.
        requested.replaceAll((key, value) ->
                GuestDisk.isDisk(guest.type(), key) && value.matches("[0-9.]+(,.*)?") ? storage + ":" + value : value);
        settings = new Settings(guest, DatacenterConfig.parse(host.files().bytes(DatacenterConfig.FILE)))
                .normalize(requested);
        authorize(privileges);
        addDefaults();
        volumes = new NewVolumes(host, guest);
        check();
    }

    private void authorize(Privileges privileges) throws GuestException {
        for (var setting : settings.entrySet()) {
            privileges.requireChange(
                    setting.getKey(), List.of("", setting.getValue()), "1".equals(settings.get("unprivileged")));
        }
        for (var disk : Disks.valid(guest.type(), settings)) {
            privileges.requireVolume(disk, false);
        }
        if (template.isPresent()) {
            privileges.requireVolume(template.get(), false);
        }
        if (start) {
            privileges.require("VM.PowerMgmt");
        }
    }

    private void addDefaults() throws GuestException, InterruptedException {
        host.runtime(guest.type()).creationSettings().forEach(settings::putIfAbsent);
        if (!guest.isVm()) {
            settings.putIfAbsent("hostname", "CT" + guest.id());
            return;
        }
        settings.putIfAbsent("smbios1", "uuid=" + UUID.randomUUID());
        settings.putIfAbsent("vmgenid", UUID.randomUUID().toString());
        var drives = Disks.valid(guest.type(), settings).stream()
                .filter(disk -> disk.key().matches("(ide|sata|scsi|virtio)[0-9]+"))
                .toList();
        var order = Stream.of(false, true)
                .flatMap(cd ->
                        drives.stream().filter(disk -> disk.isCdrom() == cd).limit(1))
                .map(GuestDisk::key)
                .collect(Collectors.joining(";"));
        if (!order.isEmpty() && !settings.containsKey("bootdisk")) {
            settings.putIfAbsent("boot", "order=" + order + (settings.containsKey("net0") ? ";net0" : ""));
        }
    }

    private void check() throws GuestException, InterruptedException {
        host.files().sync(guest);
        host.files().requireUnused(guest);
        if (pool.isPresent()) {
            memberships.requirePool(guest, pool.get());
        }
        if (!guest.isVm()) {
            var rootfs = Disks.parse(guest, "rootfs", settings.getOrDefault("rootfs", ""));
            if (template.isPresent() != rootfs.requestedBytes().isPresent()) {
                throw guest.error(
                        Kind.INVALID,
                        template.isPresent()
                                ? "ostemplate would overwrite " + rootfs.volume()
                                        + "; use --rootfs STORAGE:GiB for a new volume"
                                : "ostemplate is required, unless rootfs names an existing volume");
            }
        }
        volumes.check(settings);
        Settings.refuse(guest, Kind.INVALID, host.runtime(guest.type()).check(spec(settings, Map.of())));
        if (template.isPresent()) {
            host.availableRuntime(guest);
            templatePath(template.get());
        }
    }

    private GuestSpec spec(Map<String, String> values, Map<String, Volume> active) {
        var effective = new TreeMap<>(values);
        effective.remove(GuestEditor.DESCRIPTION);
        return new GuestSpec(guest.id(), effective, List.of(), active);
    }

    private Path templatePath(GuestDisk archive) throws GuestException, InterruptedException {
        try {
            var volume = Disks.requireExisting(host.volumes(), guest, archive);
            if (!archive.isHostPath() && !volume.content().equals("vztmpl")) {
                throw guest.error(Kind.INVALID, "ostemplate must name a template, such as local:vztmpl/NAME.tar.zst");
            }
            return volume.path();
        } catch (StorageException e) {
            throw guest.error(Kind.INVALID, "ostemplate: " + e.getMessage());
        }
    }

    /** Claims the ID and starts the task, which takes over the reservation. */
    String submit(GuestTasks tasks, Caller caller) throws GuestException, InterruptedException {
        var reserved = host.reserve(guest, "create", GuestHost.BUSY_TIMEOUT);
        boolean submitted = false;
        try {
            if (host.activity(guest).isPresent()) {
                throw guest.error(
                        Kind.CONFLICT, "a guest with this ID still has a process; stop it, or choose another ID");
            }
            var claim = host.files().create(guest);
            try {
                host.reservations().passTo(guest, null);
                var upid = tasks.run(guest.taskType("create"), guest, caller, log -> perform(reserved, claim, log));
                submitted = true;
                return upid;
            } catch (GuestException e) {
                host.files().delete(guest, claim.path());
                throw e;
            }
        } finally {
            if (!submitted) {
                reserved.close();
            }
        }
    }

    private void perform(ReservedGuest reserved, GuestFile claim, Consumer<String> log)
            throws GuestException, InterruptedException {
        try (reserved) {
            host.reservations().passTo(guest, Thread.currentThread());
            build(claim, log);
            host.record(guest, "created", Severity.INFO, guest + " was created");
            if (start) {
                try {
                    reserved.start(log);
                } catch (GuestException e) {
                    throw new GuestException(e.kind(), guest + " was created, but did not start: " + e.getMessage(), e);
                }
            }
        }
    }

    private void build(GuestFile claim, Consumer<String> log) throws GuestException, InterruptedException {
        boolean mayBeWritten = false;
        try {
            volumes.allocate(settings, spec(Map.of(), Map.of()), log);
            if (template.isPresent()) {
                // The archive must not be unpacked into an existing volume or a directory of the host.
                var fresh = new TreeMap<>(settings);
                fresh.keySet()
                        .removeIf(key -> GuestDisk.isDisk(guest.type(), key)
                                && !volumes.allocated().containsKey(key));
                host.runtime(guest.type()).install(spec(fresh, volumes.allocated()), templatePath(template.get()), log);
            }
            var edit = new ConfigEdit(host, claim);
            edit.delete("lock", false, false);
            for (var setting : settings.entrySet()) {
                edit.set(setting.getKey(), setting.getValue(), false);
            }
            if (pool.isPresent()) {
                memberships.addToPool(guest, pool.get());
            }
            mayBeWritten = true;
            edit.write(log);
        } catch (GuestException | InterruptedException | RuntimeException e) {
            rollBack(claim, mayBeWritten, log);
            throw e;
        }
    }

    private void rollBack(GuestFile claim, boolean mayBeWritten, Consumer<String> log) throws InterruptedException {
        if (!mayBeWritten) {
            volumes.rollBack(log);
        }
        try {
            if (pool.isPresent()) {
                memberships.removeFromPools(guest);
            }
            host.files().delete(guest, claim.path());
            if (mayBeWritten) {
                volumes.rollBack(log);
            }
        } catch (GuestException e) {
            // Deleting the unreferenced disks would also delete those that existed before this request.
            log.accept(e.getMessage() + "; if the guest still has 'lock: create', run "
                    + guest.command("destroy", "--skiplock 1"));
            if (mayBeWritten) {
                volumes.allocated().values().forEach(volume -> log.accept("then run 'pvesm free " + volume.id() + "'"));
            }
        }
    }
}
