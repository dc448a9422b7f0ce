package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Grows an ext4 file system to the size of its image or block device. */
record Ext4Growth(Path volume, HostTools host) {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** The exit status of e2fsck after it has repaired the file system. */
    private static final int REPAIRED = 1;

    /** Mounts the file system a second time, because the container controls the path of the first mount. */
    void whileMounted() throws IOException, InterruptedException {
        try (var namespace = MountNamespace.create(host)) {
            var programs = namespace.programs();
            boolean image = Files.isRegularFile(volume);
            // mount reuses the image's loop device.
            namespace.mount(List.of("-t", "ext4", "-o", image ? "loop" : "defaults"), volume, MountNamespace.ROOT);
            var device = programs.run(TIMEOUT, "findmnt", "-no", "SOURCE", MountNamespace.ROOT.toString())
                    .strip();
            if (image) {
                programs.run(TIMEOUT, "losetup", "--set-capacity", device);
            }
            programs.run(TIMEOUT, "resize2fs", device);
        }
    }

    /** Checks the file system first, as resize2fs demands. Ignores interrupts, because a killed resize2fs can corrupt it. */
    void whileUnmounted() throws IOException {
        complete(REPAIRED, "e2fsck", "-f", "-p", volume.toString());
        complete(0, "resize2fs", volume.toString());
    }

    private void complete(int highestStatus, String... command) throws IOException {
        var process = host.prepare(List.of(command)).asWorkload().start();
        try (var stream = process.getInputStream()) {
            var output = new String(stream.readNBytes(HostTools.OUTPUT_BYTES), UTF_8);
            stream.transferTo(OutputStream.nullOutputStream());
            if (process.onExit().join().exitValue() > highestStatus) {
                throw new IOException(command[0] + " reports: " + HostTools.oneLine(output));
            }
        }
    }
}
