package org.quorate.guest.service;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.tasks.Cancellation;

/** Performs one request to copy a disk of a stopped guest to another storage or format, and to attach the copy in its place. */
final class DiskMove {
    private final GuestHost host;
    private final GuestId guest;
    private final Privileges privileges;
    private final String key;
    private final String storage;
    private final Optional<String> format;
    private final Optional<String> digest;
    private final boolean delete;
    private final long bytesPerSecond;
    private final NewVolumes volumes;

    DiskMove(GuestHost host, Caller caller, GuestId guest, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.guest = guest;
        privileges = new Privileges(caller, guest, Optional.empty(), host.files());
        privileges.require("VM.Config.Disk");
        var parameters = new Parameters(guest, request);
        key = parameters.text("disk").orElse("");
        storage = parameters.storage().orElseThrow(() -> parameters.invalid("storage is required"));
        format = guest.isVm() ? parameters.choice("format", "raw", "qcow2", "vmdk") : Optional.empty();
        digest = parameters.text("digest");
        delete = parameters.flag("delete", false);
        bytesPerSecond = parameters.bandwidth("move", caller, host.files());
        parameters.requireNoOthers();
        privileges.requireSpace(storage);
        volumes = new NewVolumes(host, guest, _ -> {});
        check(StoppedGuest.check(host, guest, "move-disk"));
    }

    private GuestDisk check(GuestFile file) throws GuestException {
        file.requireDigest(digest);
        var disk = Disks.requireOwn(file, key);
        var id = disk.volumeId().orElseThrow();
        if (id.storage().equals(storage)
                && format.filter(other -> !other.equals(id.format().orElse("raw")))
                        .isEmpty()) {
            throw guest.error(Kind.INVALID, key + " is already on this storage; choose another storage or format");
        }
        if (file.config().pending().containsKey(key)
                || file.config().pendingDeletions().containsKey(key)) {
            throw guest.error(
                    Kind.CONFLICT,
                    key + " has a pending change; run " + guest.command("set", "--revert", key) + " first");
        }
        if (delete) {
            privileges.requireSpace(id.storage());
        }
        volumes.requireStorage(disk, storage);
        return disk;
    }

    void perform(Consumer<String> log) throws GuestException, InterruptedException {
        try (var stopped = StoppedGuest.reserve(host, guest, "move-disk", log)) {
            var disk = check(stopped.file());
            var edit = new ConfigEdit(host, stopped.file());
            GuestFile written;
            try {
                var source = stopped.reserved().activate(disk);
                var copy = volumes.addCopy(disk, storage, format, source, bytesPerSecond, log);
                verify(source, log);
                volumes.confirm();
                stopped.verify();
                Cancellation.commit("the copy is complete");
                edit.delete(key, delete, false);
                edit.set(key, copy.format(), false);
                written = edit.write(log);
            } catch (GuestException | InterruptedException | RuntimeException e) {
                if (!edit.mayBeWrittenAfter(e)) {
                    volumes.rollBack(log);
                }
                throw e;
            }
            host.record(
                    guest, "configured", Severity.INFO, guest + " was configured: " + key + " was moved to " + storage);
            confirmAgain();
            edit.deleteDiscarded(written, log);
        }
    }

    /** Also without {@code delete}, because the operator deletes the source later on the strength of this task. */
    private void verify(Volume source, Consumer<String> log) throws GuestException, InterruptedException {
        try {
            host.volumes()
                    .verify(source, Objects.requireNonNull(volumes.allocated().get(key)), log);
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, key + ": " + e.getMessage() + "; the disk was not moved");
        }
    }

    /** A node of release 0.3.0 sees no claims, and could delete the copy until the configuration named it. */
    private void confirmAgain() throws GuestException, InterruptedException {
        try {
            volumes.confirm();
        } catch (GuestException e) {
            throw new GuestException(e.kind(), e.getMessage() + "; the original is kept as an unused disk", e);
        }
    }
}
