package org.quorate.guest.service;

import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Finds an archive that a caller may read. */
final class ArchiveAccess {
    private ArchiveAccess() {}

    /**
     * Returns the file of a volume ID, or of a path of the host.
     *
     * @param subject begins each error message
     */
    static Path locate(GuestHost host, Caller caller, Object subject, String name)
            throws GuestException, InterruptedException {
        var id = VolumeId.parse(name).filter(volume -> volume.name().startsWith("backup/"));
        if (name.startsWith("/")) {
            if (!caller.isRoot()) {
                throw new GuestException(
                        Kind.DENIED, subject + ": only root@pam may read an archive from a path of the host");
            }
        } else if (id.isEmpty()) {
            throw invalid(
                    subject, "the archive must be STORAGE:backup/NAME or an absolute path; see 'pvesm list STORAGE'");
        } else if (!caller.may("Datastore.Allocate", "/storage/" + id.get().storage())) {
            Privileges.require(caller, "/storage/" + id.get().storage(), "Datastore.AllocateSpace");
            Privileges.require(
                    caller, id.get().owner().map(owner -> "/vms/" + owner).orElse("/"), "VM.Backup");
        }
        try {
            return host.volumes()
                    .find(name)
                    .map(Volume::path)
                    .filter(Files::isRegularFile)
                    .orElseThrow(() -> invalid(
                            subject,
                            "the archive " + name + " does not exist on node "
                                    + host.files().node()));
        } catch (StorageException e) {
            throw invalid(subject, String.valueOf(e.getMessage()));
        }
    }

    private static GuestException invalid(Object subject, String problem) {
        return new GuestException(Kind.INVALID, subject + ": " + problem);
    }
}
