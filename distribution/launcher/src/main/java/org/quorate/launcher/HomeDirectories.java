package org.quorate.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.quorate.input.IoErrors;

/**
 * The directories of a node. In addition to those that bundles use, {@code cache} belongs to the launcher and can be removed while the
 * node is stopped.
 */
public record HomeDirectories(Path root) {
    private static final List<String> OPEN = List.of("etc", "log", "deploy");

    /** These hold keys, the database, sockets and settings, so only the owner may read them. */
    private static final List<String> PRIVATE = List.of("db", "state", "run", "cache");

    Path log() {
        return root.resolve("log");
    }

    Path run() {
        return root.resolve("run");
    }

    Path deploy() {
        return root.resolve("deploy");
    }

    Path cache() {
        return root.resolve("cache");
    }

    Path defaultConfig() {
        return root.resolve("etc/corosync.conf");
    }

    /** Returns the optional file that overrides the bundles' defaults, in the Configurator's format. */
    public Path settings() {
        return root.resolve("etc/quorate.json");
    }

    /** Creates missing directories and checks that all are writable. */
    public void create() throws StartException {
        for (String name : OPEN) {
            create(root.resolve(name), "rwxr-xr-x");
        }
        for (String name : PRIVATE) {
            create(root.resolve(name), "rwx------");
        }
        try {
            // Releases up to 0.2.0 created it for all users to read, although Configuration Admin stores passwords
            // there.
            Files.setPosixFilePermissions(cache(), PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw StartException.environment(
                    cache() + ": cannot restrict access (" + IoErrors.describe(e) + "); remove the directory");
        }
    }

    private static void create(Path directory, String permissions) throws StartException {
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory.toAbsolutePath().getParent());
                Files.createDirectory(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
            }
            Files.deleteIfExists(Files.writeString(directory.resolve(".writable"), ""));
        } catch (IOException e) {
            throw StartException.environment(directory + ": the directory cannot be written (" + IoErrors.describe(e)
                    + "); choose another --home, or give this user write permission");
        }
    }
}
