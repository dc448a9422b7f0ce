package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the header of a disk image states. The format always comes from the name, because a guest controls the content of a raw image.
 *
 * @param bytes the size that a guest sees
 * @param base the volume name of the base image of a linked clone
 */
record ImageHeader(long bytes, Optional<String> base) {
    private static final int HEADER_BYTES = 4096;
    private static final int QCOW2_MAGIC = 0x514649fb;
    private static final int VMDK_MAGIC = 0x4b444d56;
    private static final int SECTOR_BYTES = 512;
    private static final Pattern BASE_IMAGE = Pattern.compile("\\.\\./([0-9]{1,9}/base-[^/\\p{Cntrl}]+)");

    /** Reads the header of a qcow2 or vmdk file. Any other file has its own length. */
    static ImageHeader read(Path file, String format, long length) throws IOException {
        if (!format.equals("qcow2") && !format.equals("vmdk")) {
            return new ImageHeader(length, Optional.empty());
        }
        var header = ByteBuffer.allocate(HEADER_BYTES);
        try (var in = Files.newInputStream(file)) {
            in.readNBytes(header.array(), 0, HEADER_BYTES);
        }
        if (format.equals("vmdk") && header.getInt(0) == VMDK_MAGIC) {
            return new ImageHeader(header.order(ByteOrder.LITTLE_ENDIAN).getLong(12) * SECTOR_BYTES, Optional.empty());
        }
        if (!format.equals("qcow2") || header.getInt(0) != QCOW2_MAGIC) {
            return new ImageHeader(length, Optional.empty());
        }
        int start = Math.clamp(header.getLong(8), 0, HEADER_BYTES);
        int size = Math.clamp(header.getInt(16), 0, HEADER_BYTES - start);
        var base = BASE_IMAGE.matcher(new String(header.array(), start, size, UTF_8));
        return new ImageHeader(header.getLong(24), base.matches() ? Optional.of(base.group(1)) : Optional.empty());
    }
}
