package org.quorate.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;

/**
 * One process for each home: a lock on {@code run/lock}, which the system takes back when the process ends however it
 * ends, and the process id in {@code run/quorate.pid}.
 */
public final class HomeLock implements AutoCloseable {
    private final FileChannel channel;
    private final Path pidFile;

    private HomeLock(FileChannel channel, Path pidFile) {
        this.channel = channel;
        this.pidFile = pidFile;
    }

    /** Refuses to share it. */
    public static HomeLock take(HomeDirectories home) throws StartException {
        var lock = tryTake(home);
        if (lock.isEmpty()) {
            throw StartException.environment("home " + home.root() + " is in use by process " + holder(pidFile(home))
                    + "; stop that node first, or choose another --home");
        }
        return lock.get();
    }

    /** Nothing if another process has it. */
    public static Optional<HomeLock> tryTake(HomeDirectories home) throws StartException {
        Path file = home.run().resolve("lock");
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            @Nullable FileLock lock = channel.tryLock();
            if (lock == null) {
                channel.close();
                return Optional.empty();
            }
            Files.writeString(pidFile(home), ProcessHandle.current().pid() + "\n");
            return Optional.of(new HomeLock(channel, pidFile(home)));
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e) + "; choose another --home");
        }
    }

    /** Returns whether the pid file names another live process. It does not take the lock, which would make a concurrent start fail. */
    static boolean isHeldByAnotherProcess(HomeDirectories home) {
        var pid = holder(pidFile(home));
        return pid.matches("[0-9]{1,18}")
                && ProcessHandle.of(Long.parseLong(pid))
                        .filter(holder -> !holder.equals(ProcessHandle.current()))
                        .isPresent();
    }

    private static Path pidFile(HomeDirectories home) {
        return home.run().resolve("quorate.pid");
    }

    private static String holder(Path pidFile) {
        try {
            return LimitedInput.text(pidFile).strip();
        } catch (IOException _) {
            return "(unknown)"; // it has only begun
        }
    }

    /** The file goes first: while it is there, its process holds the lock. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(pidFile);
        channel.close();
    }
}
