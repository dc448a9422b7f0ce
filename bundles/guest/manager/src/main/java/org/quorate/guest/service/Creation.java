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
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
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
    private final NewGuest claim;
    private final Map<String, String> credentials = new TreeMap<>();
    private final Optional<GuestDisk> template;
    private final NewGuest.Completion completion;
    private final Map<String, String> settings;
    private final NewVolumes volumes;

    Creation(GuestHost host, Memberships memberships, Caller caller, GuestId guest, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.guest = guest;
        var parameters = new Parameters(guest, request);
        claim = new NewGuest(host, memberships, caller, guest, parameters);
        completion = claim.startIfRequested(parameters);
        var storage = parameters.storage().orElse(StorageConfig.LOCAL);
        // Clients send these flags of a restore with every creation. An existing guest is refused regardless.
        for (var flag : List.of("force", "restore", "unique")) {
            parameters.flag(flag, false);
        }
        for (var key : guest.isVm() ? List.<String>of() : Settings.CREDENTIALS) {
            parameters.text(key).ifPresent(value -> credentials.put(key, value));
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
        settings = Settings.of(host, guest).normalize(requested);
        authorize(claim.privileges());
        CloudInit.hashPassword(settings, Map.of());
        addDefaults();
        volumes = claim.volumes();
        check();
    }

    private void authorize(Privileges privileges) throws GuestException {
        privileges.requireCreation(settings);
        for (var disk : Disks.valid(guest.type(), settings)) {
            privileges.requireVolume(disk, false);
        }
        if (template.isPresent()) {
            privileges.requireVolume(template.get(), false);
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
                .filter(disk -> disk.key().matches("(ide|sata|scsi|virtio)[0-9]+") && !disk.isCloudInit())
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
        claim.check();
        if (template.isEmpty() && !credentials.isEmpty()) {
            throw guest.error(
                    Kind.INVALID, "password and ssh-public-keys need ostemplate; an existing rootfs is not changed");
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

    String submit(GuestTasks tasks) throws GuestException, InterruptedException {
        return claim.submit(tasks, "create", guest, this::build, completion);
    }

    private Blueprint build(Consumer<String> log) throws GuestException, InterruptedException {
        volumes.allocate(settings, spec(Map.of(), Map.of()), log);
        if (template.isPresent()) {
            // The archive must not be unpacked into an existing volume or a directory of the host.
            var fresh = new TreeMap<>(settings);
            fresh.keySet()
                    .removeIf(key -> GuestDisk.isDisk(guest.type(), key)
                            && !volumes.allocated().containsKey(key));
            host.runtime(guest.type())
                    .install(spec(fresh, volumes.allocated()), templatePath(template.get()), credentials, log);
        }
        var blueprint = new Blueprint(guest, new byte[0], new byte[0], Optional.empty());
        blueprint.set(settings);
        return blueprint;
    }
}
