package org.quorate.clusterfs.sqlite;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import org.quorate.support.LocalFiles;

/** Finds another process that has a file open for writing, whether or not it holds a lock. Sees what {@code /proc} shows this user. */
final class OtherWriters {
    private OtherWriters() {}

    /** Returns one such process. */
    static Optional<ProcessHandle> find(Path file) throws IOException {
        var real = file.toRealPath();
        return ProcessHandle.allProcesses()
                .filter(process -> !process.equals(ProcessHandle.current()) && writes(process, real))
                .findFirst();
    }

    private static boolean writes(ProcessHandle process, Path file) {
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (var descriptor : descriptors) {
                if (writes(descriptor, file)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException _) {
            return false; // it has exited, or belongs to another user
        }
    }

    /** Compares the names first, because examining a file on an unresponsive mount would block. */
    private static boolean writes(Path descriptor, Path file) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(file.getFileName())
                    && Files.getPosixFilePermissions(descriptor, NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    && LocalFiles.isSame(descriptor, file);
        } catch (IOException _) {
            return false; // it was closed
        }
    }
}
