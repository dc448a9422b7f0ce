package org.quorate.clusterfs.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;

/** A file with a tree, for programs beside the node. */
public final class TreeFile implements TreeStore, AutoCloseable {
    /** What SQLite answers if it would have to write to read: a log is left behind, and must be brought in. */
    private static final Set<SQLiteErrorCode> NEEDS_WRITING =
            Set.of(SQLiteErrorCode.SQLITE_READONLY, SQLiteErrorCode.SQLITE_CANTOPEN);

    private static final int BUSY_TIMEOUT_MILLIS = 2000;

    /** Where the header of a file says how it is written, and that it is so with a log. */
    private static final int WRITE_VERSION = 18;

    private static final int BY_LOG = 2;

    private final SqliteFile file;

    private TreeFile(SqliteFile file) {
        this.file = file;
    }

    /** Opens it for this process alone, and makes it if there is none. */
    public static TreeFile open(Path path) throws StoreException {
        if (Files.exists(path)) {
            checkUnused(path);
        }
        return new TreeFile(SqliteFile.open(path));
    }

    /** A pmxcfs that runs would not see what is changed below it, and it knows other locks than a node of ours. */
    private static void checkUnused(Path path) throws StoreException {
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

    /** All rows at one moment. The file stays as it is, and may be in use by a node. */
    public static List<StoredEntry> read(Path path) throws StoreException {
        if (!Files.isRegularFile(path)) {
            throw new StoreException(path + ": is not a file; specify the config.db of a node, or a directory");
        }
        try {
            return isAtRest(path) ? readCopy(path) : load(path, path, true);
        } catch (SQLException e) {
            if (NEEDS_WRITING.contains(SQLiteErrorCode.getErrorCode(e.getErrorCode() & 0xFF))) {
                return readCopy(path);
            }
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

    /** A file that is written by way of a log, and that nobody has open: SQLite would leave files beside it if it read it in place. */
    private static boolean isAtRest(Path path) throws StoreException {
        try (var in = Files.newInputStream(path)) {
            var header = in.readNBytes(WRITE_VERSION + 1);
            return header.length > WRITE_VERSION
                    && header[WRITE_VERSION] == BY_LOG
                    && Files.notExists(path.resolveSibling(path.getFileName() + "-shm"));
        } catch (IOException e) {
            throw new StoreException(path + ": cannot be read (" + e + "); check its permissions", e);
        }
    }

    private static List<StoredEntry> load(Path path, Path name, boolean readOnly) throws SQLException, StoreException {
        var config = new SQLiteConfig();
        config.setReadOnly(readOnly);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + path.toAbsolutePath());
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false); // one transaction, of one moment
            if (!Schema.check(connection, name.toString())) {
                throw new StoreException(name + ": is empty; specify a config.db with content");
            }
            return SqliteFile.load(connection, name);
        }
    }

    private static List<StoredEntry> readCopy(Path path) throws StoreException {
        try {
            var folder = Files.createTempDirectory("quorate-tree");
            var copy = folder.resolve("config.db");
            try {
                for (var suffix : List.of("", "-wal", "-journal")) {
                    var part = path.resolveSibling(path.getFileName() + suffix);
                    if (Files.exists(part)) {
                        try (var in = Files.newInputStream(part)) { // the copy is writable even if the original is not
                            Files.copy(in, copy.resolveSibling(copy.getFileName() + suffix));
                        }
                    }
                }
                return load(copy, path, false);
            } finally {
                try (var parts = Files.list(folder)) {
                    for (var part : parts.toList()) {
                        Files.delete(part);
                    }
                }
                Files.delete(folder);
            }
        } catch (IOException e) {
            throw new StoreException(
                    path + ": cannot be copied for reading (" + e + "); check permissions and free space", e);
        } catch (SQLException e) {
            throw SqliteFile.failure(path, "cannot be read", e);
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
