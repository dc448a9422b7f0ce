package org.quorate.storage.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.spi.operation.OperationException;
import org.quorate.support.SpaceReserve;

/** Writes the body of an upload to a file, and verifies it. */
record Transfer(InputStream body, MessageDigest digest, Optional<String> checksum) {
    private static final long MIB = 1 << 20;

    /** Progress is logged and flushed in these steps, so that no long fsync delays the other users of the disk. */
    private static final long STEP_BYTES = 128 * MIB;

    private static final int BUFFER_BYTES = 256 * 1024;

    void writeTo(Path file, Consumer<String> log) throws IOException {
        long total = 0;
        var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----"));
        try (var channel =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode)) {
            var out = new DigestOutputStream(Channels.newOutputStream(channel), digest);
            var reserve = SpaceReserve.of(file);
            var buffer = new byte[BUFFER_BYTES];
            for (int count = read(buffer); count > 0; count = read(buffer)) {
                reserve.require(count);
                out.write(buffer, 0, count);
                total += count;
                if (total % STEP_BYTES == 0) {
                    channel.force(false);
                    log.accept("received " + total / MIB + " MiB");
                }
            }
        }
        if (total == 0) {
            throw refusal("the file is empty; check its size, and upload it with the console or with curl");
        }
        var actual = HexFormat.of().formatHex(digest.digest());
        log.accept("received " + total + " bytes with " + digest.getAlgorithm() + " " + actual);
        if (!checksum.orElse(actual).equalsIgnoreCase(actual)) {
            throw refusal("checksum mismatch: the file has " + actual + ", not " + checksum.orElseThrow()
                    + "; download it again");
        }
    }

    /** The server reports a broken body with unchecked exceptions, which are no fault of this node. */
    private int read(byte[] buffer) {
        try {
            return body.readNBytes(buffer, 0, buffer.length);
        } catch (IOException | RuntimeException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    private static OperationException refusal(String message) {
        return new OperationException(OperationException.Kind.INVALID, message);
    }
}
