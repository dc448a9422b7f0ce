package org.quorate.clusterfs.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/**
 * Gives programs other than the node access to a {@code config.db}.
 *
 * <p>pmxcfs holds no SQLite locks, so any other connection to its database believes that it is alone, and damages the log or its index.
 * Therefore a reader opens only a copy, and a writer first looks for other writers without SQLite.
 */
public final class TreeFile implements TreeStore, AutoCloseable {
    private static final int BUSY_TIMEOUT_MILLIS = 2000;

    private final SqliteFile file;

    private TreeFile(SqliteFile file) {
        this.file = file;
    }

    /** Opens a database for this process alone, and creates it if necessary. Fails if it is in use. */
    public static TreeFile open(Path path) throws StoreException {
        if (Files.exists(path)) {
            checkNoOtherWriter(path);
            checkUnlocked(path);
        }
        return new TreeFile(SqliteFile.open(path));
    }

    /** Fails if another process has a database open for writing. Does not open the database, which need not exist. */
    public static void checkNoOtherWriter(Path path) throws StoreException {
        try {
            var writer = Files.exists(path) ? OtherWriters.find(path).orElse(null) : null;
            if (writer != null) {
                throw new StoreException(path + ": is in use by process " + writer.pid()
                        + writer.info().command().map(name -> " (" + name + ")").orElse("")
                        + "; stop that program");
            }
        } catch (IOException e) {
            throw new StoreException(path + ": cannot be read (" + e + "); check its permissions", e);
        }
    }

    /** Finds the users that take SQLite's locks, also if their processes are hidden from this one. */
    private static void checkUnlocked(Path path) throws StoreException {
        var config = new SQLiteConfig();
        config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + path.toAbsolutePath());
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("BEGIN EXCLUSIVE");
            statement.execute("ROLLBACK");
        } catch (SQLException e) {
            throw SqliteFile.failure(path, "cannot be written", e);
        }
    }

    /**
     * Returns all rows at one moment, from a temporary copy. Another process may be writing the database, with or without locks. This
     * process must not have it open, because closing any descriptor of a file releases all of the process's locks on it.
     */
    public static List<StoredEntry> read(Path path) throws StoreException {
        if (!Files.isRegularFile(path)) {
            throw new StoreException(path + ": is not a file; specify the config.db of a node, or a directory");
        }
        if (!Files.isReadable(path)) {
            throw new StoreException(path + ": cannot be read; check its permissions, or run the command as root");
        }
        try (var copy = PrivateCopy.of(path)) {
            return load(copy.file(), path);
        } catch (SQLException e) {
            throw SqliteFile.failure(path, "cannot be read", e);
        }
    }

    /** Returns row 0 and the entries of the root directory, or nothing if the database is missing or empty. It must not be in use. */
    public static List<StoredEntry> readTopLevel(Path path) throws StoreException {
        if (path.toFile().length() == 0) {
            return List.of();
        }
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + path.toAbsolutePath());
        try (var connection = source.getConnection()) {
            return Schema.check(connection, path.toString())
                    ? SqliteFile.load(connection, path, "WHERE parent = 0")
                    : List.of();
        } catch (SQLException e) {
            throw SqliteFile.failure(path, "cannot be read", e);
        }
    }

    private static List<StoredEntry> load(Path copy, Path name) throws SQLException, StoreException {
        var config = new SQLiteConfig();
        config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + copy.toAbsolutePath());
        try (var connection = source.getConnection()) {
            if (!Schema.check(connection, name.toString())) {
                throw new StoreException(name + ": is empty; specify a config.db with content");
            }
            return SqliteFile.load(connection, name);
        }
    }

    @Override
    public List<StoredEntry> load() throws StoreException {
        return file.load();
    }

    @Override
    public void commit(List<StoreChange> batch, Durability durability) throws StoreException {
        file.commit(batch, durability == Durability.POWER);
    }

    @Override
    public void close() throws StoreException {
        file.close();
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
