package org.quorate.guest.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.storage.StorageException;
import org.quorate.storage.VolumeClaim;

/** The image that the option {@code import-from} of a drive names: an uploaded file, a host path or a stopped guest's disk. */
record ImportSource(GuestHost host, GuestId guest, GuestDisk source) {
    static final String OPTION = "import-from";

    /** Returns the source of a drive under the drive's key, if it has one. */
    static Optional<GuestDisk> of(GuestDisk disk) {
        return Optional.ofNullable(disk.options().get(OPTION))
                .map(volume -> new GuestDisk(disk.key(), volume, Map.of()));
    }

    /** Checks the image without activating it. */
    void check() throws GuestException, StorageException, InterruptedException {
        var subject = source.key() + ": " + OPTION + " " + source.volume();
        if (source.volumeId().isEmpty() && !source.isHostPath()) {
            throw guest.error(
                    Kind.INVALID,
                    subject + " was not found; give an absolute path or a volume ID such as local:import/NAME");
        }
        var volume = host.volumes()
                .find(source.volume())
                .orElseThrow(() -> guest.error(
                        Kind.INVALID,
                        subject + " does not exist on node " + host.files().node()));
        if (!source.isHostPath() && !Set.of("images", "import", "iso").contains(volume.content())) {
            throw guest.error(
                    Kind.INVALID, subject + " has the content type " + volume.content() + "; name a disk image");
        }
        var owner = writer();
        if (owner.isPresent()) {
            StoppedGuest.check(host, owner.get(), "importing its disk");
        }
    }

    /** Returns the guest that could write to the image. */
    private Optional<GuestId> writer() throws GuestException {
        var owner = Disks.imageOwner(source);
        return (owner.isPresent() ? host.files().find(owner.get()) : Optional.<GuestFile>empty())
                .filter(file -> !file.isSet("template"))
                .filter(file -> Disks.live(file.config()).stream()
                        .anyMatch(disk -> !disk.isUnused() && disk.volume().equals(source.volume())))
                .map(GuestFile::guest);
    }

    /** Copies the image to a new volume while its guest cannot start, and returns the drive with that volume. */
    GuestDisk copy(GuestDisk drive, NewVolumes volumes, Consumer<String> log)
            throws GuestException, InterruptedException {
        var owner = writer().filter(other -> !other.equals(guest));
        try (var _ = owner.isPresent() ? host.reserve(owner.get(), "import", GuestHost.BUSY_TIMEOUT) : null) {
            check();
            host.claim(guest).add(List.of(source.volume()), VolumeClaim.Use.READ, log);
            host.active().add(guest, List.of(source.volume()));
            host.volumes().activate(source.volume());
            var image = host.volumes().inspect(source.volume());
            var volume = volumes.add(
                    drive,
                    drive.volumeId().orElseThrow().storage(),
                    Optional.ofNullable(drive.options().get("format")),
                    image.bytes(),
                    log);
            host.volumes().copy(image, volume, host.files().datacenter().bandwidthLimit("clone"), log);
            return NewVolumes.attach(drive, volume);
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, drive.key() + ": " + e.getMessage());
        }
    }
}
