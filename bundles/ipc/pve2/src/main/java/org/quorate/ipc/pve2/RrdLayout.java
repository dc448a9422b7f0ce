package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ipc.pve2.RrdSchema.Release;
import org.quorate.ipc.pve2.RrdSchema.Update;

/**
 * Chooses the archive that this host's Proxmox VE reads, whichever release has sent the measurement. A host of release 8 must not get a
 * directory of release 9, because its status daemon would switch to the new keys. Not thread safe.
 */
final class RrdLayout {
    private final Path directory;
    private final Path packages;
    private @Nullable FileTime packagesRead;
    private boolean isRelease8;

    /** @param packages the status file of dpkg */
    RrdLayout(Path directory, Path packages) {
        this.directory = directory;
        this.packages = packages;
    }

    /** Reads the installed release if the packages have changed. */
    void refresh() throws IOException {
        var changed = Files.exists(packages) ? Files.getLastModifiedTime(packages) : null;
        if (changed != null && !changed.equals(packagesRead)) {
            try (var lines = Files.lines(packages, ISO_8859_1)) {
                isRelease8 = lines.dropWhile(line -> !line.equals("Package: pve-cluster"))
                        .takeWhile(line -> !line.isEmpty())
                        .anyMatch(line -> line.startsWith("Version: 8."));
            }
            packagesRead = changed;
        }
    }

    /** Returns the update for a measurement, if it has an archive. An old archive stays in use until it has been migrated. */
    Optional<Update> update(String name, String measurement) {
        var current = RrdSchema.update(name, measurement, Release.V9);
        if (!isRelease8 && current.filter(update -> exists(update.path())).isPresent()) {
            return current;
        }
        return RrdSchema.update(name, measurement, Release.V8)
                .filter(old -> isRelease8 || exists(old.path()) || awaitsMigration(old.schema()))
                .or(() -> current);
    }

    private boolean awaitsMigration(RrdSchema schema) {
        return exists(schema.directory(Release.V8)) && !exists(schema.directory(Release.V9));
    }

    private boolean exists(String path) {
        return Files.exists(directory.resolve(path));
    }
}
