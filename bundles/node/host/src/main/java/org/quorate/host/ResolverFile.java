package org.quorate.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.quorate.spi.operation.OperationException;
import org.quorate.support.DurableFiles;

/** Reads and replaces {@code resolv.conf} on the local disk. Thread safe. */
final class ResolverFile {
    private final Path path;

    ResolverFile(Path path) {
        this.path = path.toAbsolutePath();
    }

    /** Returns the content; empty if the file does not exist. */
    byte[] read() {
        try {
            return Files.readAllBytes(path);
        } catch (NoSuchFileException _) {
            return new byte[0];
        } catch (IOException e) {
            throw OperationException.conflict("cannot read " + path + ": " + e);
        }
    }

    /** Refuses a symbolic link, whose target another program generates and would overwrite. */
    synchronized void update(String search, List<String> servers) {
        try {
            if (Files.isSymbolicLink(path)) {
                throw OperationException.conflict(path + " is a link to " + Files.readSymbolicLink(path)
                        + "; change the DNS settings in the program that manages it, or replace the link with a file");
            }
            byte[] content = read();
            byte[] next = new ResolvConf(content).with(search, servers);
            if (!Arrays.equals(content, next)) {
                replace(next);
            }
        } catch (IOException e) {
            throw OperationException.conflict("cannot write " + path + ": " + e);
        }
    }

    private void replace(byte[] content) throws IOException {
        try {
            if (Files.exists(path)) {
                DurableFiles.write(path, content);
            } else {
                DurableFiles.write(path, "rw-r--r--", content);
            }
        } catch (FileSystemException e) {
            if (!String.valueOf(e.getReason()).contains("busy")) {
                throw e;
            }
            DurableFiles.sync(
                    Files.write(path, content)); // in a container, the file is a mount point and cannot be replaced
        }
    }
}
