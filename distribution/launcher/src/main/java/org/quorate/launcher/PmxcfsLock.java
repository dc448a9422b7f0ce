package org.quorate.launcher;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.clusterfs.fuse.kernel.LockFile;

/** The lock that pmxcfs holds next to its database, for programs that write such a database. */
public final class PmxcfsLock {
    /** The name of the lock file. */
    public static final String FILE = ".pmxcfs.lockfile";

    private PmxcfsLock() {}

    /** Keeps pmxcfs from a database until the result is closed. Does nothing without a lock file. */
    public static Closeable take(Path database) throws StartException, IOException {
        return take(database, (Files.exists(database) ? database.toRealPath() : database).resolveSibling(FILE));
    }

    /** Keeps pmxcfs from a home's directory {@code db}, which can be a link to that of pmxcfs. Does nothing without a lock file. */
    static Closeable take(HomeDirectories home) throws StartException, IOException {
        var database = home.root().resolve("db/config.db");
        return take(database, database.resolveSibling(FILE));
    }

    private static Closeable take(Path database, Path file) throws StartException, IOException {
        if (Files.notExists(file)) {
            return () -> {};
        }
        var lock = LockFile.tryLock(file)
                .orElseThrow(() -> StartException.environment(database + " is in use by pmxcfs or a node, which holds "
                        + file + "; stop it first, for example with 'systemctl stop pve-cluster'"));
        return lock::close;
    }
}
