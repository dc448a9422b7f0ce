package org.quorate.guest.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.VolumeId;

/**
 * Finds the guests whose storage is missing on this node. A storage that was missing once stays so for this object. It thus costs only one
 * timeout, and its guests keep their order if it appears in the middle of a run. Not thread safe.
 */
final class StorageCheck {
    private final GuestHost host;
    private final Map<String, String> outages = new HashMap<>();

    StorageCheck(GuestHost host) {
        this.host = host;
    }

    /** Returns the outage of a storage that the next start needs. The local disks of another node's guest come with its migration. */
    Optional<String> outage(GuestFile file) throws GuestException, InterruptedException {
        var volumes = host.storage().get();
        for (var disk : disks(file)) {
            if (volumes.isEmpty()) {
                return Optional.of("node " + host.files().node()
                        + " has no storage service; start the bundle org.quorate.storage");
            }
            var storage = disk.volumeId().map(VolumeId::storage).orElse(disk.volume());
            var outage = outages.containsKey(storage)
                    ? Optional.of(outages.get(storage))
                    : volumes.get().outage(disk.volume());
            if (outage.isPresent()) {
                outages.put(storage, outage.get());
                return outage;
            }
        }
        return Optional.empty();
    }

    private List<GuestDisk> disks(GuestFile file) throws GuestException {
        var disks = Disks.valid(file.guest().type(), file.config().next().values());
        // A drive of the host may be empty.
        disks.removeIf(disk -> disk.isEmpty()
                || disk.isUnused()
                || (disk.isCdrom() && disk.volume().startsWith("/dev/")));
        if (!file.node().equals(host.files().node())) {
            var storages = host.files().view().storages();
            disks.removeIf(disk -> !Disks.isShared(disk, storages));
        }
        return disks;
    }
}
