package org.quorate.guest.qemu.replication;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.guest.qemu.Freeze;
import org.quorate.guest.qemu.Machines;
import org.quorate.guest.qemu.Monitor;
import org.quorate.spi.guest.DiskImage;
import org.quorate.spi.guest.DiskImages;
import org.quorate.spi.guest.DiskSnapshot;
import org.quorate.storage.Volume;

/** Reads the disks of a running VM from its QEMU, and accesses other volumes through {@code qemu-nbd}. */
@Component
public final class QemuImages implements DiskImages {
    private final Machines machines;

    /** By guest: the job that uses its {@link Monitor#REPLICATION}. */
    private final Map<Long, String> holders = new ConcurrentHashMap<>();

    /** Creates the component. */
    @Activate
    public QemuImages(@Reference Machines machines) {
        this.machines = machines;
    }

    @Override
    public DiskImage open(Volume volume, boolean writable) throws IOException, InterruptedException {
        return ImageServer.open(volume, writable);
    }

    @Override
    public DiskSnapshot capture(long guest, String job, List<Source> disks) throws IOException, InterruptedException {
        long pid = machines.pid(guest)
                .orElseThrow(() -> new IOException(
                        "VM " + guest + " was not started by Quorate, or has just stopped; start it with qm"));
        var holder = holders.putIfAbsent(guest, job);
        if (holder != null) {
            throw new IOException("VM " + guest + " already has a snapshot for "
                    + (holder.equals(BACKUP) ? "a backup" : "the replication job " + holder) + "; wait for its end");
        }
        LiveSnapshot snapshot;
        try {
            snapshot = new LiveSnapshot(
                    machines.monitor(guest, Monitor.REPLICATION), machines.files(guest), () -> holders.remove(guest));
        } catch (IOException | InterruptedException | RuntimeException e) {
            holders.remove(guest);
            throw e;
        }
        try {
            snapshot.take(job, disks, pid);
            return snapshot;
        } catch (IOException | InterruptedException | RuntimeException e) {
            try (snapshot) {
                throw e;
            }
        }
    }

    @Override
    public Optional<String> holder(long guest) {
        return Optional.ofNullable(holders.get(guest));
    }

    @Override
    public void release(long guest, String job) throws IOException, InterruptedException {
        var files = machines.files(guest);
        // An open snapshot occupies its monitor, and has already removed any earlier one.
        boolean idle = holders.putIfAbsent(guest, job) == null;
        try {
            if (machines.pid(guest).isEmpty()) {
                Scratch.deleteLeftover(files);
                return;
            }
            try (var qmp = machines.monitor(guest, idle ? Monitor.REPLICATION : Monitor.CONTROL)) {
                if (idle) {
                    LiveSnapshot.cleanUp(qmp, files);
                    if (Freeze.isPending(files)) {
                        Freeze.thawInBackground(files); // The guard may have been killed with the node.
                    }
                }
                Bitmaps.remove(qmp, job, List.of());
            }
        } finally {
            if (idle) {
                holders.remove(guest);
            }
        }
    }
}
