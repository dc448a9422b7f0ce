package org.quorate.clusterfs.fuse.kernel;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.quorate.support.MountTable;
import org.quorate.support.Programs;

/**
 * Keeps the directory beneath the mount immutable, so that writes fail, even for root, whenever the mount is missing. The launcher
 * holds the guard, because it has to outlive every bundle. Used by one thread at a time.
 *
 * <p>Each guard holds a shared {@code flock} on the directory. The flag is cleared only under the exclusive lock, so never while another
 * node relies on it.
 */
public final class MountGuard implements AutoCloseable {
    private static final Logger LOG = System.getLogger(MountGuard.class.getName());
    private static final int LOCK_ATTEMPTS = 100;
    private static final long LOCK_PAUSE_NANOS = 10_000_000;

    private final Path path;
    private final int descriptor;
    private boolean ownsFlag;

    private MountGuard(Path path, int descriptor) {
        this.path = path;
        this.descriptor = descriptor;
    }

    /**
     * Protects the directory, also beneath an existing mount, and creates it if it is missing. Logs a warning if the flag cannot be set.
     *
     * @return empty if the directory is not usable as a mount point now; the mount reports the reason, and the caller should try again
     */
    public static Optional<MountGuard> protect(Path folder) {
        return protect(folder, false);
    }

    /**
     * Protects the directory as {@link #protect(Path)} does.
     *
     * @param held whether this process holds a mount there, which must get no request because it may have no server yet
     */
    public static Optional<MountGuard> protect(Path folder, boolean held) {
        try {
            var point = MountPoint.locate(folder);
            int descriptor = openBeneathMounts(point, held);
            if (descriptor < 0) {
                return Optional.empty();
            }
            var guard = new MountGuard(point.path(), descriptor);
            boolean engaged = false;
            try {
                engaged = guard.engage();
            } finally {
                if (!engaged) {
                    MountCalls.close(descriptor);
                }
            }
            return engaged ? Optional.of(guard) : Optional.empty();
        } catch (IOException | MountException unusable) {
            LOG.log(Level.DEBUG, "mount directory {0} is not protected yet: {1}", folder, unusable.getMessage());
            return Optional.empty();
        }
    }

    /** Detaching a dead mount first would expose the directory for a moment, so it is reached through a copy of its parent's mount. */
    private static int openBeneathMounts(MountPoint point, boolean held) throws IOException, MountException {
        var path = point.path();
        var types = MountTable.OWN.typesAt(path);
        if (types.isEmpty()) {
            point.createDirectory();
        }
        int parent = types.stream().allMatch(MountPoint::isFuse)
                ? MountCalls.Directories.cloneMount(
                        path.resolve("..").normalize().toString())
                : -1;
        if (parent < 0 && held && !types.isEmpty()) {
            return parent;
        } else if (parent < 0) {
            point.detachStale();
            return open(path);
        }
        try {
            return open(pathOf(parent).resolve(path.getFileName()));
        } finally {
            MountCalls.close(parent);
        }
    }

    private static int open(Path directory) {
        return MountCalls.open(directory.toString(), MountCalls.O_RDONLY | MountCalls.O_CLOEXEC);
    }

    private static Path pathOf(int descriptor) {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    private boolean engage() throws IOException {
        var directory = pathOf(descriptor);
        var mark = MountMark.of(directory);
        if (mark == MountMark.NONE && !isEmpty(directory) || !lockShared()) {
            return false;
        }
        if (MountCalls.Directories.isImmutable(descriptor)) {
            ownsFlag = mark == MountMark.GUARDED; // otherwise the administrator has set it
        } else {
            MountMark.GUARDED.writeTo(directory);
            int result = MountCalls.Directories.setImmutable(descriptor, true);
            ownsFlag = result >= 0;
            if (!ownsFlag) {
                MountMark.RELEASED.writeTo(directory);
                LOG.log(
                        Level.WARNING,
                        "mount directory {0} cannot be made immutable (errno {1}), so programs can write into it while the mount"
                                + " is missing; grant CAP_LINUX_IMMUTABLE and use a file system that supports chattr +i",
                        path,
                        -result);
            }
        }
        if (ownsFlag) {
            clearFlagAfterCrash(directory);
        }
        return true;
    }

    /** Waits up to a second, because the flag of the previous node may just be being cleared. */
    private boolean lockShared() {
        for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
            if (MountCalls.Directories.tryLock(descriptor, false)) {
                return true;
            }
            LockSupport.parkNanos(LOCK_PAUSE_NANOS);
        }
        return false;
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (var content = Files.list(directory)) {
            return content.findAny().isEmpty();
        }
    }

    /** Starts a detached process that waits for the exclusive lock, which it gets when this process exits for any reason. */
    private void clearFlagAfterCrash(Path directory) {
        try {
            var inThisProcess = Path.of("/proc/self").toRealPath().resolve("fd").resolve(directory.getFileName());
            Programs.command("setsid", "-f", "flock", "-x", ".", "chattr", "-i", ".")
                    .inheritEnvironment()
                    .directory(inThisProcess)
                    .output(Redirect.DISCARD)
                    .errors(Redirect.DISCARD)
                    .start();
        } catch (IOException failure) {
            LOG.log(
                    Level.INFO,
                    "mount directory {0} will stay immutable if the node is killed ({1}); chattr -i clears the flag",
                    path,
                    failure.getMessage());
        }
    }

    /** Clears the flag, unless the administrator has set it or another node still relies on it. Call it once. */
    @Override
    public void close() {
        if (ownsFlag
                && MountCalls.Directories.tryLock(descriptor, true)
                && MountCalls.Directories.setImmutable(descriptor, false) >= 0) {
            MountMark.RELEASED.writeTo(pathOf(descriptor));
        }
        MountCalls.close(descriptor);
    }
}
