package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Set;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * A throwaway cluster key for one run, in the format of {@code corosync-keygen}.
 *
 * @param file the key file, which the peer reads directly
 */
record ClusterKey(Path file) {
    private static final int BYTES = 256;

    /** Creates a key in the directory. */
    static ClusterKey create(Path directory) throws StartException {
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        Path file = directory.resolve("authkey");
        try {
            write(file, bytes);
        } catch (IOException e) {
            throw notWritten(file, e);
        }
        return new ClusterKey(file);
    }

    /** Copies the key to the directory of a node's configuration file. */
    void copyBeside(Path config) throws StartException {
        Path copy = config.resolveSibling("authkey");
        try {
            write(copy, Files.readAllBytes(file));
        } catch (IOException e) {
            throw notWritten(copy, e);
        }
    }

    /** Creates the file with owner-only permissions, so that it is never readable by others. */
    private static void write(Path file, byte[] bytes) throws IOException {
        Files.deleteIfExists(file);
        var ownersOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r--------"));
        try (var channel = Files.newByteChannel(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownersOnly)) {
            for (var left = ByteBuffer.wrap(bytes); left.hasRemaining(); ) {
                channel.write(left);
            }
        }
    }

    private static StartException notWritten(Path file, IOException e) {
        return StartException.environment(file + ": " + IoErrors.describe(e) + "; choose another --dir");
    }
}
