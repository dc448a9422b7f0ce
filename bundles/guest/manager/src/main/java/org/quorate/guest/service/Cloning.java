package org.quorate.guest.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;

/** Performs one request to copy a stopped guest or a template. The constructor checks the request. */
final class Cloning {
    private final GuestHost host;
    private final GuestId source;
    private final GuestId guest;
    private final NewGuest claim;
    private final Optional<String> storage;
    private final Optional<String> format;
    private final Optional<String> target;
    private final boolean full;
    private final long bytesPerSecond;
    private final Map<String, String> overrides;

    Cloning(
            GuestHost host,
            Memberships memberships,
            Caller caller,
            GuestId source,
            long id,
            Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.source = source;
        guest = new GuestId(source.type(), id);
        Privileges.require(caller, source.aclPath(), "VM.Clone");
        var parameters = new Parameters(guest, request);
        claim = new NewGuest(host, memberships, caller, guest, parameters);
        storage = parameters.storage();
        format = guest.isVm() ? parameters.choice("format", "raw", "qcow2", "vmdk") : Optional.empty();
        target = parameters
                .text("target")
                .filter(node -> !node.equals(host.files().node()));
        full = parameters.flag("full", true);
        bytesPerSecond = parameters.bandwidth("clone", caller, host.files());
        var given = new TreeMap<String, String>();
        for (var key : List.of(guest.isVm() ? "name" : "hostname", GuestEditor.DESCRIPTION)) {
            parameters.text(key).ifPresent(value -> given.put(key, value));
        }
        parameters.requireNoOthers();
        overrides = Settings.of(host, guest).normalize(given);
        if (target.isPresent() && !host.files().nodes().contains(target.get())) {
            throw parameters.invalid("target '" + target.get() + "' is not a node of the cluster");
        }
        check(StoppedGuest.check(host, source, "clone"));
        claim.check();
    }

    private void check(GuestFile file) throws GuestException {
        var privileges = claim.privileges();
        for (var setting : file.settings().entrySet()) {
            if (Settings.isNetwork(setting.getKey())) {
                privileges.requireBridge(setting.getKey(), setting.getValue());
            }
        }
        if (!guest.isVm() && !file.isSet("unprivileged")) {
            Privileges.require(privileges.caller(), "/", "Sys.Modify");
        }
        for (var disk : Disks.attached(source, file.settings())) {
            if (Disks.hasData(disk) || disk.isCloudInit()) {
                privileges.requireSpace(storageOf(disk));
                claim.volumes().requireStorage(disk, storageOf(disk));
                requireOnTarget(disk);
            } else if (guest.isVm()
                    ? !disk.isCdrom()
                    : disk.key().equals("rootfs") || disk.volume().startsWith("/dev/")) {
                throw source.error(
                        Kind.CONFLICT,
                        disk.key() + " is " + disk.volume() + " of the host, which two guests must not share;"
                                + " detach it, or import it into a storage");
            } else if (disk.volumeId().isEmpty()) {
                privileges.requireRoot("clone " + disk.key() + ", because it names a path or device of the host");
            }
        }
    }

    private void requireOnTarget(GuestDisk disk) throws GuestException {
        var definition = host.files().view().storages().find(storageOf(disk));
        if (target.isPresent()
                && definition
                        .filter(found -> found.isShared() && found.isOn(target.get()))
                        .isEmpty()) {
            throw guest.error(
                    Kind.INVALID,
                    "target " + target.get() + " does not share the storage '" + storageOf(disk)
                            + "'; choose a shared storage, or clone on this node and migrate the clone");
        }
    }

    private String storageOf(GuestDisk disk) {
        return storage.orElseGet(() -> disk.volumeId().orElseThrow().storage());
    }

    String submit(GuestTasks tasks) throws GuestException, InterruptedException {
        return claim.submit(tasks, "clone", source, this::copy, (reserved, log) -> {
            if (target.isPresent()) {
                reserved.cleanUp(log);
                reserved.move(host.files().node(), target.get());
            }
        });
    }

    private Blueprint copy(Consumer<String> log) throws GuestException, InterruptedException {
        try (var original = StoppedGuest.reserve(host, source, "clone", log)) {
            check(original.file());
            if (!full) {
                log.accept("linked clones are not supported; creating a full clone");
            }
            original.reportOmissions(log);
            var blueprint = Blueprint.of(host, original.file(), guest);
            for (var disk : blueprint.disks()) {
                if (disk.isCloudInit()) {
                    blueprint.set(claim.volumes().addCloudInit(disk, storageOf(disk), log));
                } else if (Disks.hasData(disk)) {
                    var data = original.reserved().activate(disk);
                    blueprint.set(claim.volumes().addCopy(disk, storageOf(disk), format, data, bytesPerSecond, log));
                }
            }
            original.verify();
            blueprint.editor().remove("template");
            blueprint.renewIdentity(Settings.of(host, guest), true);
            if (guest.isVm()) {
                blueprint.set(Map.of(
                        "name", "Copy-of-VM-" + blueprint.settings().getOrDefault("name", Long.toString(source.id()))));
            }
            blueprint.set(overrides);
            return blueprint;
        }
    }
}
