package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.quorate.launcher.Mounts;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.FileLoad.Operation;

/**
 * What FUSE costs with no work behind it: {@code bindfs} over a folder. It was recorded together with pmxcfs, so it tells by how much
 * this machine, in this minute, is faster than that one.
 */
final class FuseFloor {
    private static final int SECONDS = 60;

    private final Path source;
    private final Path mount;
    private final Children children;

    /** Below the folder of the run; nothing is mounted yet. */
    FuseFloor(Path folder, Children children) {
        this.source = folder.resolve("floor-files");
        this.mount = folder.resolve("floor");
        this.children = children;
    }

    /** Of those for which a floor was recorded, the one that is most like it. */
    static Operation like(Operation operation) {
        return switch (operation) {
            case CREATE -> Operation.CREATE;
            case OVERWRITE, OVERWRITE_LARGE, REPLACE -> Operation.OVERWRITE;
            case READ -> Operation.READ;
            case LIST, LIST_ATTRIBUTES -> Operation.LIST;
        };
    }

    /** Of the floor for an operation, among the recorded figures. */
    static String id(Operation operation) {
        return "floor." + like(operation).name().toLowerCase(Locale.ROOT);
    }

    /** Mounts; {@code bindfs} ends when it is unmounted. */
    void up() throws StartException {
        try {
            Files.createDirectories(source);
            Files.createDirectories(mount);
        } catch (IOException e) {
            throw StartException.environment(mount + ": " + Reason.of(e) + "; choose another --dir");
        }
        var answer = children.run(List.of("bindfs", source.toString(), mount.toString()), SECONDS);
        if (answer.exitCode() != 0) {
            throw StartException.environment(
                    "bindfs cannot mount " + mount + ": " + answer.text().strip() + "; it requires /dev/fuse");
        }
    }

    /** Operations in a second, of one thread, in a new folder. */
    double measure(FileLoad load, Operation operation, Duration time) throws StartException, InterruptedException {
        return load.run(List.of(mount.resolve(UUID.randomUUID().toString())), like(operation), 1, time)
                .perSecond();
    }

    void down() throws InterruptedException {
        try {
            Mounts.unmount(mount.toRealPath());
        } catch (IOException _) {
            Mounts.unmount(mount); // never made, or bindfs is dead
        }
    }
}
