package org.quorate.guest.qemu;

import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.config.Host;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.storage.Volume;
import org.quorate.support.RbdImage;

/** Runs QEMU's programs for disk images. */
public final class ImagePrograms {
    private static final Program QEMU_NBD = new Program("qemu-nbd", "qemu-utils");

    private ImagePrograms() {}

    /** Creates an empty qcow2 image. */
    public static void create(Path file, long bytes) throws IOException, InterruptedException {
        Program.QEMU_IMG.run(
                List.of("create", "-f", "qcow2", file.toAbsolutePath().toString(), Long.toString(bytes)),
                Duration.ofSeconds(60));
    }

    /** Starts an NBD server that exits when its first client disconnects, or with this process. It locks the volume only if that is writable. */
    public static Process serve(Volume volume, boolean writable, Path socket) throws IOException {
        var json = JsonProvider.provider();
        var format = VmConfig.format(volume);
        var driver = Images.inspect("disk", volume) == Host.Backing.DEVICE ? "host_device" : "file";
        var file = json.createObjectBuilder(RbdImage.of(volume.path())
                .map(RbdImage::options)
                .orElseGet(() -> Map.of(
                        "driver",
                        driver,
                        "filename",
                        volume.path().toAbsolutePath().toString(),
                        "locking",
                        writable ? "auto" : "off")));
        var node = json.createObjectBuilder().add("driver", format).add("file", file);
        var call = QEMU_NBD.prepare(List.of(
                "--socket=" + socket.toAbsolutePath(),
                "--cache=writeback",
                writable ? "--discard=unmap" : "--read-only",
                "json:" + (format.equals("raw") ? node : node.addNull("backing")).build()));
        return call.inScope("copy", "system.slice").startDependent();
    }
}
