package org.quorate.guest.service;

import java.util.List;
import java.util.Optional;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.storage.StorageException;

/** Finds what still uses a volume of a guest before it is deleted. One volume has several names: with or without a base image, and its path. */
record VolumeUsers(GuestHost host, GuestId guest) {
    /**
     * Names a user of a volume.
     *
     * @param own the disks that the guest keeps
     */
    Optional<String> find(String volume, List<GuestDisk> own) throws GuestException, InterruptedException {
        var path = path(volume);
        for (var node : host.files().nodes()) {
            for (var file : host.files().readAll(node)) {
                if (!file.guest().equals(guest) && uses(Disks.all(file.config()), volume, path)) {
                    return Optional.of(file.guest().toString());
                }
            }
        }
        return uses(own, volume, path) ? Optional.of("another setting or a snapshot") : Optional.empty();
    }

    private Optional<String> path(String volume) throws GuestException, InterruptedException {
        try {
            return host.volumes().find(volume).map(found -> found.path().toString());
        } catch (StorageException e) {
            throw guest.error(Kind.CONFLICT, "cannot delete " + volume + ": " + e.getMessage());
        }
    }

    private static boolean uses(List<GuestDisk> disks, String volume, Optional<String> path) {
        return disks.stream()
                .map(GuestDisk::volume)
                .anyMatch(name -> withoutBase(name).equals(withoutBase(volume))
                        || name.startsWith(volume + "/") // a linked clone
                        || path.filter(file -> (name + "/")
                                        .replaceAll("/(\\.?/)+", "/")
                                        .startsWith(file + "/"))
                                .isPresent());
    }

    private static String withoutBase(String volume) {
        return volume.replaceFirst(":(?:[0-9]+/)?base-[^/]+/", ":");
    }
}
