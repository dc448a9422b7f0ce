package org.quorate.node;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Locates the directories of a node. Registered as a service while the node runs.
 *
 * @param root the directory that contains all files of the node
 * @param configFile the node's local {@code corosync.conf}
 * @param name the name given at startup, which selects the local nodelist entry; if empty, the entry is selected by
 *     address
 * @param mount mount point of the cluster file system; if empty, the file system is not mounted
 */
public record NodeHome(Path root, Path configFile, Optional<String> name, Optional<Path> mount) {
    /**
     * Service property that names the engine that orders messages and counts votes: {@code totem}, {@code corosync} or
     * {@link #LOCAL}. The components of an engine reference only a home that selects that engine.
     */
    public static final String ENGINE = "engine";

    /** The engine of a node that is not in a cluster and has no {@code corosync.conf}. */
    public static final String LOCAL = "local";

    /** Returns the directory of {@code corosync.conf}, {@code authkey} and {@code node.cfg}. */
    public Path etc() {
        return root.resolve("etc");
    }

    /** Returns the directory of {@code config.db}. */
    public Path db() {
        return root.resolve("db");
    }

    /**
     * Returns the directory of persistent state that is kept separately from the database: ring ids and the highest
     * version of the cluster file system.
     */
    public Path state() {
        return root.resolve("state");
    }

    /** Returns the directory of the log files. */
    public Path log() {
        return root.resolve("log");
    }

    /** Returns the directory of the sockets, the process id file and the lock file. */
    public Path run() {
        return root.resolve("run");
    }

    /** Returns the directory from which plugin bundles are installed at run time. */
    public Path deploy() {
        return root.resolve("deploy");
    }
}
