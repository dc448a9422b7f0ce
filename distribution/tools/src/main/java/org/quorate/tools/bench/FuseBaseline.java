package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.quorate.launcher.IoErrors;
import org.quorate.launcher.Mounts;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/**
 * Measures the overhead of FUSE alone with {@code bindfs}. The same baseline was recorded with pmxcfs, so the ratio
 * scales those results to this machine.
 */
final class FuseBaseline {
    private static final int SECONDS = 60;

    private final Path source;
    private final Path mount;
    private final ChildProcesses children;

    /** Chooses paths in the work directory without mounting. */
    FuseBaseline(Path directory, ChildProcesses children) {
        this.source = directory.resolve("floor-files");
        this.mount = directory.resolve("floor");
        this.children = children;
    }

    /** Returns the most similar operation that has a recorded baseline. */
    static Operation like(Operation operation) {
        return switch (operation) {
            case CREATE -> Operation.CREATE;
            case OVERWRITE, OVERWRITE_LARGE, REPLACE -> Operation.OVERWRITE;
            case READ -> Operation.READ;
            case LIST, LIST_ATTRIBUTES -> Operation.LIST;
        };
    }

    /** Returns the ID of the recorded baseline for an operation. */
    static String id(Operation operation) {
        return "floor." + like(operation).name().toLowerCase(Locale.ROOT);
    }

    /** Mounts {@code bindfs}, which exits when it is unmounted. */
    void up() throws StartException {
        try {
            Files.createDirectories(source);
            Files.createDirectories(mount);
        } catch (IOException e) {
            throw StartException.environment(mount + ": " + IoErrors.describe(e) + "; choose another --dir");
        }
        var reply = children.run(List.of("bindfs", source.toString(), mount.toString()), SECONDS);
        if (reply.exitCode() != 0) {
            throw StartException.environment(
                    "bindfs cannot mount " + mount + ": " + reply.text().strip() + "; it requires /dev/fuse");
        }
    }

    /** Returns the operations per second of one thread in a new directory. */
    double measure(FileLoad load, Operation operation, Duration time) throws StartException, InterruptedException {
        return load.run(List.of(mount.resolve(UUID.randomUUID().toString())), like(operation), 1, time)
                .perSecond();
    }

    void down() throws InterruptedException {
        try {
            Mounts.unmount(mount.toRealPath());
        } catch (IOException _) {
            Mounts.unmount(mount); // Never created, or bindfs has died.
        }
    }
}
