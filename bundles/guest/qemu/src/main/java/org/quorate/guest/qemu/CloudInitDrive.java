package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.cloudinit.InstanceIds;
import org.quorate.guest.qemu.cloudinit.Resolver;
import org.quorate.guest.qemu.cloudinit.Seed;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.guest.qemu.replication.ImageServer;
import org.quorate.storage.Volume;
import org.quorate.tree.TreeException;

/** Writes the volume of a VM's cloud-init drive. The caller has reserved the VM. */
public final class CloudInitDrive {
    private static final Program GENISOIMAGE = new Program("genisoimage", "genisoimage");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_BYTES = 4 << 20;

    private final GuestSpec guest;
    private final String key;
    private final Volume volume;
    private final Seed seed;

    /**
     * Checks the volume and reads the snippets.
     *
     * @param config has a cloud-init drive
     */
    public CloudInitDrive(GuestSpec guest, VmConfig config) throws IOException {
        this.guest = guest;
        key = config.cloudInitDrive().orElseThrow();
        var found = guest.volumes().get(key);
        if (found == null || !found.owner().equals(OptionalLong.of(guest.id()))) {
            throw new IOException(
                    key + ": the cloud-init volume does not belong to this VM; set the drive to STORAGE:cloudinit");
        }
        volume = found;
        seed = Seed.read(config.cloud(), guest.volumes());
    }

    /** Writes the volume. A running guest sees a change of the medium. */
    public void update(Machines machines, Consumer<String> log) throws IOException, InterruptedException {
        var process = machines.launched(guest.id());
        if (process.isEmpty()) {
            write(machines.instanceIds(), log);
            return;
        }
        var ejected = new GuestSpec(guest.id(), guest.settings(), List.of(), Map.of());
        try (var qmp = machines.monitor(guest.id())) {
            if (!Media.change(qmp, process.get().pid(), ejected, key)) {
                throw new IOException("the running VM has no CD drive " + key + "; stop and start it");
            }
            try {
                write(machines.instanceIds(), log);
            } finally {
                Media.change(qmp, process.get().pid(), guest, key);
            }
        }
    }

    /** Writes the volume, which no process may have open. */
    void write(InstanceIds ids, Consumer<String> log) throws IOException, InterruptedException {
        try (var disk = ImageServer.open(volume, true)) {
            int size = (int) Math.min(disk.size(), MAX_BYTES);
            ids.adopt(guest.id(), seed, disk.read(0, size), log);
            var image =
                    image(seed.label(), InstanceIds.PUBLISHER, seed.files(ids.of(guest.id(), seed), Resolver.ofHost()));
            if (image.length > size) {
                throw new IOException(key + ": " + volume.id() + " is too small for " + image.length
                        + " bytes; shorten the cloud-init settings, or create the drive again");
            }
            disk.write(0, Arrays.copyOf(image, size)); // The padding erases earlier passwords.
            disk.flush();
            log.accept(key + ": generated the cloud-init drive");
        } catch (TreeException e) {
            throw new IOException("cannot record the instance ID for cloud-init: " + e.getMessage(), e);
        }
    }

    /** Returns an ISO 9660 image with Joliet and Rock Ridge. */
    static byte[] image(String label, String publisher, Map<String, byte[]> files)
            throws IOException, InterruptedException {
        var scratch = Files.createTempDirectory("quorate-cloudinit");
        try {
            var root = scratch.resolve("root");
            for (var file : files.entrySet()) {
                var path = root.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
            var image = scratch.resolve("image");
            GENISOIMAGE.run(
                    List.of(
                            "-quiet",
                            "-J",
                            "-r",
                            "-V",
                            label,
                            "-publisher",
                            publisher,
                            "-o",
                            image.toString(),
                            root.toString()),
                    TIMEOUT);
            return Files.readAllBytes(image);
        } finally {
            MachineFiles.deleteTree(scratch);
        }
    }
}
