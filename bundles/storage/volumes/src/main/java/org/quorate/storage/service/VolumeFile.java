package org.quorate.storage.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.quorate.storage.StorageException;
import org.quorate.storage.driver.RbdDriver;
import org.quorate.support.RbdImage;

/**
 * Identifies the file, directory, device or Ceph image of a volume, so that another path is compared with one system call. All methods can
 * block on a dead mount.
 *
 * @param key the device and inode; empty for a Ceph image, and for an inactive logical volume, which has no file and only one path
 * @param directory the real path, if the volume is a directory
 */
record VolumeFile(Path path, Optional<RbdImage> image, Optional<Object> key, Optional<Path> directory, RbdDriver rbd) {
    static VolumeFile of(Path path, RbdDriver rbd) {
        try {
            var attributes = Files.readAttributes(path, BasicFileAttributes.class);
            var directory = attributes.isDirectory() ? Optional.of(path.toRealPath()) : Optional.<Path>empty();
            return new VolumeFile(
                    path.normalize(), Optional.empty(), Optional.ofNullable(attributes.fileKey()), directory, rbd);
        } catch (IOException _) {
            return new VolumeFile(path.normalize(), RbdImage.of(path), Optional.empty(), Optional.empty(), rbd);
        }
    }

    /** Returns whether a path leads to the volume, or to something inside it. */
    boolean contains(Path other) throws StorageException, InterruptedException {
        var otherImage = image.flatMap(_ -> RbdImage.of(other));
        if (otherImage.isPresent()) {
            return rbd.isSame(image.orElseThrow(), otherImage.get());
        }
        if (other.normalize().equals(path)) {
            return true;
        }
        try {
            return (key.isPresent()
                            && key.get()
                                    .equals(Files.readAttributes(other, BasicFileAttributes.class)
                                            .fileKey()))
                    || (directory.isPresent() && other.toRealPath().startsWith(directory.get()));
        } catch (IOException _) {
            return false;
        }
    }
}
