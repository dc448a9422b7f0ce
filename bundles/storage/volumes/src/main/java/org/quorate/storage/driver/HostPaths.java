package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Describes the files, directories and block devices of the host that guests refer to by an absolute path. */
public final class HostPaths {
    private static final int TYPE_MASK = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;
    private static final int SECTOR_BYTES = 512;
    private static final Pattern EXTENSION = Pattern.compile(".*\\.(qcow2|vmdk|iso)");

    private HostPaths() {}

    /** Describes a path; empty if it does not exist. A block device is always raw. Blocks on a dead mount. */
    public static Optional<Volume> find(String id) throws StorageException {
        try {
            var path = Path.of(id);
            var attributes = Files.readAttributes(path, BasicFileAttributes.class);
            if (attributes.isDirectory()) {
                return volume(id, "subvol", "rootdir", 0);
            }
            if (attributes.isRegularFile()) {
                var extension = EXTENSION.matcher(id);
                var format = extension.matches() ? extension.group(1) : "raw";
                long bytes = ImageHeader.read(path, format, attributes.size()).bytes();
                return volume(id, format, format.equals("iso") ? "iso" : StorageDirectory.IMAGES, bytes);
            }
            if (((int) Files.getAttribute(path, "unix:mode") & TYPE_MASK) != BLOCK_DEVICE) {
                throw new StorageException("it is not a file, directory or block device; correct the path");
            }
            return volume(
                    id, "raw", StorageDirectory.IMAGES, deviceBytes((long) Files.getAttribute(path, "unix:rdev")));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (InvalidPathException e) {
            throw new StorageException("it is not a valid path; correct it", e);
        } catch (IOException e) {
            throw Failures.cannot("read it", e);
        }
    }

    /** Throws if a path is missing, is an unmounted mount point, or is a block device that has no data yet. Blocks on a dead mount. */
    public static void requirePresent(String id, Mounts mounts) throws StorageException {
        var volume = find(id).orElseThrow(() -> new StorageException(
                "it does not exist; connect the device, mount the file system or correct the path"));
        var path = volume.path();
        try {
            if (Files.isDirectory(path)) {
                if (VolumeFiles.children(path).isEmpty()) {
                    mounts.requireConfiguredMounts(path);
                }
            } else if (!Files.isRegularFile(path) && volume.bytes() == 0) {
                throw new StorageException("the device has the size 0; attach it, or bring its DRBD resource up");
            } else {
                // A DRBD device in the secondary role refuses this.
                FileChannel.open(path).close();
            }
        } catch (IOException e) {
            throw Failures.cannot("open it", e);
        }
    }

    /** Reads the size from sysfs, because opening a drive can fail or block. The bit fields are those of makedev(3). */
    private static long deviceBytes(long device) throws IOException {
        long major = (device >>> 8) & 0xfff;
        long minor = (device & 0xff) | ((device >>> 12) & 0xfff00);
        var sectors = Files.readString(Path.of("/sys/dev/block", major + ":" + minor, "size"));
        return Long.parseLong(sectors.strip()) * SECTOR_BYTES;
    }

    private static Optional<Volume> volume(String id, String format, String content, long bytes) {
        return Optional.of(new Volume(id, Path.of(id), format, content, bytes, OptionalLong.empty(), false));
    }
}
