package org.quorate.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.launcher.StartException;

/** The lock that pmxcfs holds next to its database. Java's file locks do not see it, so {@code flock(1)} takes it. */
public final class PmxcfsLock {
    /** The name of the lock file. */
    public static final String FILE = ".pmxcfs.lockfile";

    private PmxcfsLock() {}

    /** Keeps pmxcfs from a database until the result is closed or this process exits. Does nothing without a lock file. */
    public static Closeable take(Path database) throws StartException, IOException {
        var file = (Files.exists(database) ? database.toRealPath() : database).resolveSibling(FILE);
        if (Files.notExists(file)) {
            return () -> {};
        }
        var holder = new ProcessBuilder("flock", "-n", file.toString(), "sh", "-c", "echo; exec cat").start();
        if (holder.getInputStream().read() < 0) {
            var error = new String(holder.getErrorStream().readAllBytes(), UTF_8).strip();
            throw StartException.environment(
                    error.isEmpty()
                            ? database + " is in use by pmxcfs or a node, which holds " + file
                                    + "; stop it first, for example with 'systemctl stop pve-cluster'"
                            : error + "; run the command as the owner of " + database);
        }
        return () -> {
            holder.getOutputStream().close();
            holder.onExit().join();
        };
    }
}
