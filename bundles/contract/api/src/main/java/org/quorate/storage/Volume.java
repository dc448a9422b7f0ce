package org.quorate.storage;

import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A disk image, block device, directory or other file that a guest can use.
 *
 * @param id {@code STORAGE:NAME}, or an absolute path for a host file or device
 * @param path where this node finds the volume while it is active. For a Ceph image, this is no file, but the name {@code rbd:...} that
 *     QEMU's programs accept.
 * @param format {@code raw}, {@code qcow2}, {@code vmdk}, {@code subvol} (a directory), {@code iso}, or the format of an archive; {@code unreadable} for
 *     a damaged volume, which has the size 0 and can only be deleted
 * @param content the content type, such as {@code images} or {@code iso}
 * @param bytes the size that a guest sees; 0 for a directory
 * @param owner the guest that owns the volume
 * @param shared whether its storage is shared by all nodes; false for a host path
 */
public record Volume(
        String id, Path path, String format, String content, long bytes, OptionalLong owner, boolean shared) {}
