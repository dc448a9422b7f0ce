package org.quorate.storage.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.quorate.pve.view.GuestEntry;
import org.quorate.pve.view.GuestIndex;
import org.quorate.pve.view.VolumeReference;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.support.RbdImage;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Finds the users of a volume before it is deleted or overwritten: the guests that name it in any way, and the running processes. */
final class VolumeGuard {
    private final Volume volume;
    private final Definitions definitions;
    private final Drivers drivers;
    private final VolumeNames names;

    VolumeGuard(Volume volume, Volumes volumes, Definitions definitions, Drivers drivers) {
        this.drivers = drivers;
        this.volume = volume;
        this.definitions = definitions;
        names = new VolumeNames(volume, volumes, definitions, drivers);
    }

    /** Implements {@link Volumes#findUser}. */
    Optional<String> findUser(long guest, List<String> kept) throws StorageException, InterruptedException {
        for (var name : kept) {
            if (names.leadsHere(name, definitions.node(), true)) {
                return Optional.of(
                        "another setting or a snapshot" + (name.equals(volume.id()) ? "" : " (" + name + ")"));
            }
        }
        return firstUser(guests(), (file, _) -> file.id() != guest);
    }

    /**
     * Implements {@link Volumes#requireDisposable}. A guest that is being destroyed gives up all its names. Only the guest's node can answer for
     * its settings, because a reservation on another node does not keep them from changing.
     */
    void requireDisposable() throws StorageException, InterruptedException {
        var guests = guests();
        boolean destroyed = ownerHasLock(guests, "destroyed");
        refuse(firstUser(
                guests,
                (file, reference) -> !isOwner(file)
                        || !file.node().equals(definitions.node())
                        || !(destroyed || reference.name().equals(volume.id()))));
        requireClosed();
    }

    /** Throws if any guest or process uses the volume. Catches up with the cluster first, and therefore needs quorum. */
    void requireUnused() throws StorageException, InterruptedException {
        try {
            ClusterTree.await(definitions.tree().sync());
        } catch (TreeException e) {
            throw names.cannotCheck(e);
        }
        var guests = guests();
        if (ownerHasLock(guests, "migrate")) {
            throw new StorageException("volume " + volume.id() + " belongs to guest "
                    + volume.owner().orElseThrow() + ", which is migrating; wait for the migration");
        }
        refuse(firstUser(guests, (_, _) -> true));
        requireClosed();
    }

    private void requireClosed() throws StorageException, InterruptedException {
        drivers.onPath(volume.path().toString(), () -> {
            var image = RbdImage.of(volume.path());
            if (image.isPresent()) {
                drivers.rbd().requireClosed(volume.id(), image.get());
            } else {
                OpenFiles.requireClosed(volume, false);
            }
            return true;
        });
    }

    /** Returns whether a volume ID on some node means this volume. */
    boolean isNamed(String name, String node) throws StorageException, InterruptedException {
        return names.leadsHere(name, node, false);
    }

    /** Returns whether another guest has the volume as one of its drives. */
    boolean isAttachedToOther(long guest) throws StorageException, InterruptedException {
        return firstUser(
                        guests(),
                        (file, reference) ->
                                file.id() != guest && !reference.key().startsWith("unused"))
                .isPresent();
    }

    boolean isCephImage() {
        return RbdImage.of(volume.path()).isPresent();
    }

    /** Returns the address of a client that has this Ceph image open for writing. */
    Optional<String> cephClient() throws StorageException, InterruptedException {
        var image = RbdImage.of(volume.path()).orElseThrow();
        return drivers.onPath(volume.path().toString(), () -> drivers.rbd().writer(image));
    }

    /** Throws if a process of this machine has the volume open for writing. */
    void requireNoLocalWriter() throws StorageException, InterruptedException {
        drivers.onPath(volume.path().toString(), () -> {
            OpenFiles.requireClosed(volume, true);
            return true;
        });
    }

    private void refuse(Optional<String> user) throws StorageException {
        if (user.isPresent()) {
            throw new StorageException(
                    "volume " + volume.id() + " is used by " + user.get() + "; remove it from the guest first");
        }
    }

    /** All files are of one moment, so a guest that is moving cannot be missed. */
    private GuestIndex guests() {
        return definitions.view().guests();
    }

    private boolean isOwner(GuestEntry file) {
        return volume.owner().isPresent() && volume.owner().getAsLong() == file.id();
    }

    private boolean ownerHasLock(GuestIndex guests, String lock) {
        return volume.owner().isPresent()
                && guests.files(volume.owner().getAsLong()).stream()
                        .anyMatch(file -> file.lines().locks().contains(lock));
    }

    private Optional<String> firstUser(GuestIndex guests, BiPredicate<GuestEntry, VolumeReference> counts)
            throws StorageException, InterruptedException {
        var uses = new ArrayList<VolumeNames.Use>();
        for (var file : guests.files()) {
            for (var reference : file.lines().references()) {
                if (counts.test(file, reference)) {
                    var node = reference.shared() ? definitions.node() : file.node();
                    uses.add(new VolumeNames.Use(file.id(), reference, node, isOwner(file)));
                }
            }
        }
        return names.first(uses)
                .map(use -> "guest " + use.guest() + " (" + use.reference().key() + ")");
    }
}
