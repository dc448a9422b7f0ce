package org.quorate.rest.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;

/**
 * A volume on a file storage.
 *
 * @param content the content type; {@code images} for the disks of all guests
 * @param size the size in bytes; of a disk image, the size that the guest sees
 * @param ctime the time of the last change, in seconds since the epoch
 */
record VolumeFile(VolumeId id, String content, String format, long size, long ctime) {
    static final String IMAGES = "images";

    private static final int HEADER_BYTES = 4096;
    private static final int QCOW2_MAGIC = 0x514649fb;
    private static final int VMDK_MAGIC = 0x4b444d56;
    private static final int SECTOR_BYTES = 512;
    private static final Pattern BASE_IMAGE = Pattern.compile("\\.\\./([0-9]+/base-[^/]+)");

    /** Lists the volumes of the storage's content types, ordered by ID. Blocks on a dead mount. */
    static List<VolumeFile> list(StorageDefinition storage) throws IOException {
        var volumes = new ArrayList<VolumeFile>();
        var contents = storage.content().stream().map(content -> content.equals("rootdir") ? IMAGES : content);
        for (var content : contents.distinct().toList()) {
            var below = storage.directory(content);
            if (below.isEmpty()) {
                continue;
            }
            for (var child : children(StorageUsage.directory(storage).resolve(below.get()))) {
                var name = child.getFileName().toString();
                if (!content.equals(IMAGES)) {
                    read(new VolumeId(storage.id(), content + "/" + name), content, child)
                            .ifPresent(volumes::add);
                } else if (name.matches("[0-9]{1,9}")) {
                    for (var disk : children(child)) {
                        read(new VolumeId(storage.id(), name + "/" + disk.getFileName()), content, disk)
                                .ifPresent(volumes::add);
                    }
                }
            }
        }
        volumes.sort(Comparator.comparing(volume -> volume.id().name()));
        return List.copyOf(volumes);
    }

    private static List<Path> children(Path directory) throws IOException {
        try (var children = Files.list(directory)) {
            return children.toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        }
    }

    private static Optional<VolumeFile> read(VolumeId id, String content, Path file) throws IOException {
        var format = id.format().orElse("");
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            if (format.isEmpty()
                    || !(format.equals("subvol") ? attributes.isDirectory() : attributes.isRegularFile())) {
                return Optional.empty();
            }
            var volume = new VolumeFile(
                    id,
                    content,
                    format,
                    attributes.isDirectory() ? 0 : attributes.size(),
                    attributes.lastModifiedTime().toInstant().getEpochSecond());
            return Optional.of(format.equals("qcow2") || format.equals("vmdk") ? volume.withHeader(file) : volume);
        } catch (NoSuchFileException _) { // removed meanwhile, or a dangling link
            return Optional.empty();
        }
    }

    /** Takes the virtual size, and the base image of a linked clone, from the header of an image. */
    private VolumeFile withHeader(Path file) throws IOException {
        var header = ByteBuffer.allocate(HEADER_BYTES);
        try (var in = Files.newInputStream(file)) {
            in.readNBytes(header.array(), 0, HEADER_BYTES);
        }
        if (header.getInt(0) == VMDK_MAGIC) {
            return new VolumeFile(
                    id, content, format, header.order(ByteOrder.LITTLE_ENDIAN).getLong(12) * SECTOR_BYTES, ctime);
        }
        if (header.getInt(0) != QCOW2_MAGIC) {
            return this;
        }
        int start = Math.clamp(header.getLong(8), 0, HEADER_BYTES);
        int length = Math.clamp(header.getInt(16), 0, HEADER_BYTES - start);
        var base = BASE_IMAGE.matcher(new String(header.array(), start, length, UTF_8));
        var name = content.equals(IMAGES) && base.matches() ? base.group(1) + "/" + id.name() : id.name();
        return new VolumeFile(new VolumeId(id.storage(), name), content, format, header.getLong(24), ctime);
    }
}
