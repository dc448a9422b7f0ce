package org.quorate.guest.qemu.replication;

import java.io.IOException;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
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
        if (machines.pid(guest).isEmpty()) {
            throw new IOException("VM " + guest + " was not started by Quorate, or has just stopped; start it with qm");
        }
        var snapshot = new LiveSnapshot(machines.monitor(guest, Monitor.REPLICATION));
        try {
            snapshot.take(job, disks, machines.files(guest));
            return snapshot;
        } catch (IOException | InterruptedException | RuntimeException e) {
            try (snapshot) {
                throw e;
            }
        }
    }

    @Override
    public void release(long guest, String job) throws IOException, InterruptedException {
        if (machines.pid(guest).isPresent()) {
            try (var qmp = machines.monitor(guest, Monitor.REPLICATION)) {
                Overlays.remove(qmp);
                LiveSnapshot.removeBitmaps(qmp, job, List.of());
            }
        }
    }
}
