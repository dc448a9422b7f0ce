package org.quorate.guest.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Changes the media in the CD drives of a running guest for one request, and can put the previous ones back. */
final class MediumChanges {
    private final GuestHost host;
    private final GuestId guest;
    private final List<GuestDisk> current;
    private final Map<String, GuestDisk> previous = new TreeMap<>();

    MediumChanges(GuestHost host, GuestFile file) {
        this.host = host;
        guest = file.guest();
        current = Disks.valid(guest.type(), file.settings());
    }

    /**
     * Changes the medium, if both the current and the requested value are CD drives. A pending value does not count, because the process
     * does not have that drive.
     *
     * @return the value that now describes the drive, which keeps its other options; empty if nothing was changed
     */
    Optional<String> apply(String key, String value) throws GuestException, InterruptedException {
        var drive = current.stream()
                .filter(disk -> guest.isVm() && disk.key().equals(key) && disk.isCdrom() && !disk.isUnused())
                .findFirst();
        if (drive.isEmpty()) {
            return Optional.empty();
        }
        var requested = Disks.parse(guest, key, value);
        if (!requested.isCdrom() || requested.isCloudInit() || drive.get().isCloudInit()) {
            return Optional.empty();
        }
        var loaded = drive.get().withVolume(requested.volume());
        for (var option : List.of("size", "format", "shared")) {
            loaded = loaded.withOption(option, requested.options().getOrDefault(option, ""));
        }
        previous.put(key, drive.get());
        if (!load(loaded)) {
            previous.remove(key);
            return Optional.empty();
        }
        return Optional.of(loaded.format());
    }

    private boolean load(GuestDisk drive) throws GuestException, InterruptedException {
        var volumes = new TreeMap<String, Volume>();
        if (!drive.isEmpty()) {
            host.active().add(guest, List.of(drive.volume()));
            try {
                volumes.put(drive.key(), host.volumes().activate(drive.volume()));
            } catch (StorageException e) {
                throw guest.error(Kind.FAILED, drive.key() + ": " + e.getMessage());
            }
        }
        var spec = new GuestSpec(guest.id(), Map.of(drive.key(), drive.format()), List.of(), volumes);
        return host.runtime(guest.type()).changeMedium(spec, drive.key());
    }

    /** Puts the previous media back, and reports the drives for which that fails. */
    void rollBack(Consumer<String> log) throws InterruptedException {
        for (var drive : previous.values()) {
            try {
                load(drive);
            } catch (GuestException e) {
                log.accept(
                        e.getMessage() + "; " + drive.key() + " may not hold its configured medium, so set it again");
            }
        }
    }
}
