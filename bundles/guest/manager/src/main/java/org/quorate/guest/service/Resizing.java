package org.quorate.guest.service;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Performs one request to grow a disk. Each step can be repeated with the same size. The constructor checks the request. */
final class Resizing {
    private static final Pattern SIZE = Pattern.compile("(\\+?)([0-9]{1,16}(?:\\.[0-9]{1,9})?)([KMGT]?)");
    private static final long MAX_BYTES = 1L << 50;

    private final GuestHost host;
    private final GuestId guest;
    private final Privileges privileges;
    private final String key;
    private final boolean relative;
    private final long amount;
    private final Optional<String> digest;
    private final boolean skipLock;

    Resizing(GuestHost host, Caller caller, GuestId guest, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.guest = guest;
        privileges = new Privileges(caller, guest, Optional.empty(), host.files());
        privileges.require("VM.Config.Disk");
        var parameters = new Parameters(guest, request);
        key = parameters.text("disk").orElse("");
        var size = SIZE.matcher(parameters.text("size").orElse(""));
        if (!size.matches()) {
            throw parameters.invalid(
                    "size must be a new size such as 40G, or an increase such as +8G, with the unit K, M, G or T");
        }
        relative = !size.group(1).isEmpty();
        amount = (long) Math.ceil(Math.scalb(Double.parseDouble(size.group(2)), 10 * " KMGT".indexOf(size.group(3))));
        if (amount > MAX_BYTES) {
            throw parameters.invalid("size must be at most 1024T");
        }
        digest = parameters.text("digest");
        skipLock = parameters.skipLock(caller);
        parameters.requireNoOthers();
        try {
            newSize(Disks.requireExisting(
                    host.volumes(), guest, check(host.files().committed(guest))));
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, e);
        }
    }

    private GuestDisk check(GuestFile file) throws GuestException {
        file.requireDigest(digest);
        if (!skipLock) {
            file.requireUnlocked();
        }
        var disk = Disks.requireOwn(file, key);
        if (Disks.isFirmwareState(disk)) {
            throw guest.error(Kind.INVALID, "disk " + key + " has a fixed size; name another disk");
        }
        privileges.requireSpace(disk.volumeId().orElseThrow().storage());
        return disk;
    }

    private long newSize(Volume volume) throws GuestException {
        if (VolumeStreams.isDirectory(volume)) {
            throw guest.error(Kind.INVALID, "disk " + key + " is a directory, which has no size limit");
        }
        long bytes = relative ? volume.bytes() + amount : amount;
        if (bytes < volume.bytes()) {
            throw guest.error(
                    Kind.INVALID,
                    "size is below the " + (volume.bytes() >> 20) + " MiB of " + key
                            + ", and a disk cannot shrink; to add space, use a size such as +8G");
        }
        return NewVolumes.wholeBlocks(bytes);
    }

    void perform(Consumer<String> log) throws GuestException, InterruptedException {
        try (var reserved = host.reserve(guest, "resize", GuestHost.BUSY_TIMEOUT)) {
            var file = host.files().committed(guest);
            var disk = check(file);
            reserved.requireNoProxmoxProcess();
            boolean running = host.activity(guest).isPresent();
            if (!running) {
                reserved.adoptReplicas(file, _ -> {});
            }
            var active = reserved.activate(disk);
            if (running) {
                host.runtime(guest.type()).requireInUse(spec(file, active), key);
            }
            var volume = host.volumes().resize(disk.volume(), newSize(active), running && guest.isVm());
            var grown = disk.withSize(volume.bytes());
            var size = grown.options().getOrDefault("size", "");
            try {

                host.runtime(guest.type()).resize(spec(file, volume), key, volume.bytes(), log);
                reserved.update(Map.of(key, grown.format()));
            } catch (GuestException e) {
                throw new GuestException(
                        e.kind(), e.getMessage() + "; to finish, run " + guest.command("resize", key, size), e);
            }
            log.accept(key + " has the size " + size);
            host.record(
                    guest, "configured", Severity.INFO, guest + " was configured: " + key + " was resized to " + size);
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, key + ": " + e.getMessage());
        }
    }

    private GuestSpec spec(GuestFile file, Volume volume) {
        return new GuestSpec(
                guest.id(), file.settings(), file.config().current().lxc(), Map.of(key, volume));
    }
}
