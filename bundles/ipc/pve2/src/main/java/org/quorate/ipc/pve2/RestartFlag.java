package org.quorate.ipc.pve2;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.OptionalInt;

/** The file that makes Proxmox VE's clients wait for the socket instead of failing. Its directory also holds their temporary files. */
record RestartFlag(Path directory, OptionalInt webGroup) {
    private static final System.Logger LOG = System.getLogger(RestartFlag.class.getName());
    private static final String NAME = "cfs-restart-flag";

    /** Creates the directory, and removes the flag. */
    void serving() {
        try {
            if (Files.notExists(directory)) {
                restrict(Files.createDirectories(directory), "rwxr-x---");
            }
            Files.deleteIfExists(directory.resolve(NAME));
        } catch (IOException e) {
            warn(e);
        }
    }

    /** Creates the flag. */
    void stopping() {
        try {
            restrict(Files.write(directory.resolve(NAME), new byte[0]), "r--r-----");
        } catch (IOException e) {
            warn(e);
        }
    }

    private void restrict(Path path, String permissions) throws IOException {
        if (webGroup.isPresent()) {
            Files.setAttribute(path, "unix:gid", webGroup.getAsInt());
        }
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private void warn(IOException e) {
        LOG.log(
                Level.WARNING,
                "ipc pve2: cannot change {0} ({1}); clients will not wait while the node restarts",
                directory,
                e.toString());
    }
}
