package org.quorate.clusterfs.fuse.kernel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** An exclusive {@code flock}, as pmxcfs takes it. Java's own file locks use {@code fcntl}, and do not conflict with it. */
public final class LockFile implements AutoCloseable {
    private final int descriptor;

    private LockFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Creates the file if necessary, and locks it. Returns empty if it is already locked. */
    public static Optional<LockFile> tryLock(Path file) throws IOException {
        Files.newByteChannel(
                        file,
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                .close();
        int descriptor = MountCalls.open(file.toString(), MountCalls.O_RDWR | MountCalls.O_CLOEXEC);
        if (descriptor < 0) {
            throw new IOException(file + " cannot be opened (errno " + -descriptor + ")");
        }
        if (MountCalls.Directories.tryLock(descriptor, true)) {
            return Optional.of(new LockFile(descriptor));
        }
        MountCalls.close(descriptor);
        return Optional.empty();
    }

    /** Releases the lock. Call it once. */
    @Override
    public void close() {
        MountCalls.close(descriptor);
    }
}
