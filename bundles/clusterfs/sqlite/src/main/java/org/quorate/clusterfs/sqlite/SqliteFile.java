package org.quorate.clusterfs.sqlite;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.support.DurableFiles;
import org.quorate.support.FileNames;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** One open file with a tree. */
final class SqliteFile implements AutoCloseable {
    static final String RESTORE = "restore a backup, or move the file away to synchronize from the other members";

    private static final int BUSY_TIMEOUT_MILLIS = 10_000;
    private static final String ROW = "inode, parent, version, writer, mtime, type, CAST(name AS BLOB), data";

    /** An update, and not REPLACE: that gives a large file new pages, which makes twice as many to be written. */
    private static final String PUT = """
            INSERT INTO tree (inode, parent, version, writer, mtime, type, name, data)
            VALUES (?, ?, ?, ?, ?, ?, CAST(? AS TEXT), ?)
            ON CONFLICT (inode) DO UPDATE SET parent = excluded.parent, version = excluded.version,
              writer = excluded.writer, mtime = excluded.mtime, type = excluded.type, name = excluded.name,
              data = excluded.data""";

    /** Empty files are rows, too. */
    private static final int MAX_ROWS = 1000;

    private static final byte[] NOTHING = {};

    private final Path path;
    private final @Nullable FileLock lock;
    private final Connection connection;
    private final Checkpoints checkpoints;
    private PreparedStatement put;
    private PreparedStatement delete;
    private PreparedStatement begin;
    private PreparedStatement commit;

    /** The driver destroys a statement that has failed. */
    private boolean statementsFailed;

    private boolean forces = true;

    /** The version in row 0 after the last commit; null if it is not known. */
    private @Nullable Long version;

    private SqliteFile(Path path, @Nullable FileLock lock, Connection connection, Checkpoints checkpoints)
            throws SQLException {
        this.path = path;
        this.lock = lock;
        this.connection = connection;
        this.checkpoints = checkpoints;
        prepareStatements();
    }

    private void prepareStatements() throws SQLException {
        put = connection.prepareStatement(PUT);
        delete = connection.prepareStatement("DELETE FROM tree WHERE inode = ?");
        begin = connection.prepareStatement("BEGIN IMMEDIATE");
        commit = connection.prepareStatement("COMMIT");
    }

    private void renewStatements() throws SQLException {
        for (var statement : List.of(put, delete, begin, commit)) {
            try {
                statement.close();
            } catch (SQLException _) {
                // It repeats the failure that was already reported.
            }
        }
        prepareStatements();
        statementsFailed = false;
    }

    /**
     * Opens a file for this process alone, and makes it if there is none.
     *
     * @throws StoreException with one line that names the file, what is wrong and what to do
     */
    static SqliteFile open(Path path) throws StoreException {
        create(path);
        var lock = FileLock.of(path);
        try {
            setStaleLogsAside(path);
            return open(path, lock);
        } catch (StoreException e) {
            lock.close();
            throw e;
        }
    }

    /** For a file whose place is guarded by the lock of another. */
    static SqliteFile openUnlocked(Path path) throws StoreException {
        create(path);
        return open(path, null);
    }

    /** Looks at the whole structure of a file, beside whoever uses it. */
    static void examine(Path path) throws StoreException {
        var config = new SQLiteConfig();
        config.setReadOnly(true);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + path.toAbsolutePath());
        try (var connection = source.getConnection()) {
            Schema.checkStructure(connection, path.toString());
        } catch (SQLException e) {
            throw failure(path, "cannot be checked", e);
        }
    }

    private static SqliteFile open(Path path, @Nullable FileLock lock) throws StoreException {
        var config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setGetGeneratedKeys(false); // else each change is followed by a query
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        config.setPragma(SQLiteConfig.Pragma.WAL_AUTOCHECKPOINT, "0"); // see Checkpoints
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + path.toAbsolutePath());
        Connection connection = null;
        try {
            connection = source.getConnection();
            Schema.prepare(connection, path.toString());
            return new SqliteFile(path, lock, connection, new Checkpoints(source));
        } catch (SQLException e) {
            closeQuietly(connection);
            throw failure(path, "cannot be opened", e);
        } catch (StoreException e) {
            closeQuietly(connection);
            throw e;
        }
    }

    /** Only its owner may read it: keys and tokens are in it. The files beside it get the same rights from SQLite. */
    private static void create(Path path) throws StoreException {
        try {
            Files.createDirectories(Objects.requireNonNull(path.toAbsolutePath().getParent()));
            Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            checkExisting(path);
        } catch (IOException e) {
            throw new StoreException(
                    path + ": cannot be created (" + e + "); check the directory, its permissions and free space", e);
        }
    }

    private static void checkExisting(Path path) throws StoreException {
        if (!Files.isRegularFile(path) || !Files.isReadable(path) || !Files.isWritable(path)) {
            throw new StoreException(path + ": is not a file that this user can read and write; check its permissions");
        }
        try {
            Files.setPosixFilePermissions(
                    path, Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
        } catch (IOException | UnsupportedOperationException e) {
            throw new StoreException(path + ": its permissions cannot be set to 0600 (" + e + "); check its owner", e);
        }
    }

    /** A log beside a file that was just made belongs to an earlier file, and would spoil this one. */
    private static void setStaleLogsAside(Path path) throws StoreException {
        try {
            if (Files.size(path) > 0) {
                return;
            }
            for (var suffix : List.of("-wal", "-shm")) {
                var log = path.resolveSibling(path.getFileName() + suffix);
                if (Files.exists(log)) {
                    DurableFiles.move(log, log.resolveSibling(log.getFileName() + ".stale"));
                }
            }
        } catch (IOException e) {
            throw new StoreException(
                    path + ": its stale write-ahead log cannot be moved (" + e + "); remove the log", e);
        }
    }

    List<StoredEntry> load() throws StoreException {
        return load(connection, path);
    }

    static List<StoredEntry> load(Connection connection, Path path) throws StoreException {
        return load(connection, path, "");
    }

    /** Returns the rows that an SQL clause selects. */
    static List<StoredEntry> load(Connection connection, Path path, String where) throws StoreException {
        try (var statement = connection.createStatement()) {
            try (var misfit = statement.executeQuery(Schema.misfits())) {
                if (misfit.next()) {
                    throw damaged(path, misfit.getLong(1), "has a value of the wrong type");
                }
            }
            var rows = new ArrayList<StoredEntry>();
            try (var result = statement.executeQuery("SELECT " + ROW + " FROM tree " + where)) {
                while (result.next()) {
                    rows.add(row(path, result));
                }
            }
            return rows;
        } catch (SQLException e) {
            throw failure(path, "cannot be read", e);
        }
    }

    /** Rows above an inode, until their content reaches that size. */
    List<StoredEntry> read(long aboveInode, int bytes) throws StoreException {
        var rows = new ArrayList<StoredEntry>();
        try (var statement = connection.prepareStatement(
                "SELECT " + ROW + " FROM tree WHERE inode > ? ORDER BY inode LIMIT " + MAX_ROWS)) {
            statement.setLong(1, aboveInode);
            try (var result = statement.executeQuery()) {
                for (long sum = 0; sum < bytes && result.next(); ) {
                    var row = row(path, result);
                    sum += row.data().length;
                    rows.add(row);
                }
            }
            return rows;
        } catch (SQLException e) {
            throw failure(path, "cannot be read", e);
        }
    }

    private static StoredEntry row(Path path, ResultSet result) throws SQLException, StoreException {
        long inode = result.getLong(1);
        int type = result.getInt(6);
        var name = result.getBytes(7);
        var data = result.getBytes(8);
        if (type != StoredEntry.DIRECTORY && type != StoredEntry.FILE) {
            throw damaged(path, inode, "has type " + type + ", neither 4 nor 8");
        }
        if (name == null || name.length == 0) {
            throw damaged(path, inode, "has no name");
        }
        if (type == StoredEntry.DIRECTORY && data != null && data.length > 0) {
            throw damaged(path, inode, "is a directory with content");
        }
        if (inode == 0 && !FileNames.decode(name).equals(StoredEntry.VERSION_ROW)) {
            throw damaged(path, inode, "is not named " + StoredEntry.VERSION_ROW);
        }
        return new StoredEntry(
                inode,
                result.getLong(2),
                result.getLong(3),
                (int) result.getLong(4),
                (int) result.getLong(5),
                type,
                FileNames.decode(name),
                data == null ? NOTHING : data);
    }

    /**
     * One transaction.
     *
     * @param force whether it waits for the disk: then all that is in the log is on the disk
     */
    void commit(List<StoreChange> batch, boolean force) throws StoreException {
        try {
            if (statementsFailed) {
                renewStatements();
            }
            if (force != forces) {
                execute(force ? "PRAGMA synchronous = FULL" : "PRAGMA synchronous = NORMAL");
                forces = force;
            }
            // The driver's own transactions would hold the write lock from one batch to the next.
            begin.execute();
            var next = version;
            for (var change : batch) {
                switch (change) {
                    case StoreChange.Put(var entry) -> {
                        next = entry.inode() == 0 ? Long.valueOf(entry.version()) : next;
                        put(entry);
                        checkpoints.written(entry.inode(), entry.data().length);
                    }
                    case StoreChange.Delete(long inode) -> {
                        delete.setLong(1, inode);
                        delete.executeUpdate();
                        checkpoints.written(inode, 0);
                    }
                }
            }
            if (force && (version == null || version.equals(next))) {
                // Earlier commits may need the fsync, which SQLite omits if no page has changed. This changes page 1.
                execute("PRAGMA user_version = 0");
                checkpoints.written(0, 0);
            }
            commit.execute();
            version = next;
            checkpoints.committed(connection);
        } catch (SQLException e) {
            statementsFailed = true;
            version = null;
            rollBack(e);
            if (e instanceof SQLiteException failed && failed.getResultCode() == SQLiteErrorCode.SQLITE_IOERR_FSYNC) {
                // The kernel may have dropped pages of earlier commits, and a second fsync would not report that.
                throw StoreException.damaged(path + ": fsync failed; check the disk and its free space", e);
            }
            throw failure(path, "cannot be written", e);
        }
    }

    private void execute(String command) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(command);
        }
    }

    private void rollBack(SQLException cause) {
        try {
            execute("ROLLBACK");
        } catch (SQLException again) {
            cause.addSuppressed(again); // some failures roll back by themselves
        }
    }

    private void put(StoredEntry entry) throws SQLException {
        put.setLong(1, entry.inode());
        put.setLong(2, entry.parent());
        put.setLong(3, entry.version());
        put.setLong(4, Integer.toUnsignedLong(entry.writer()));
        put.setLong(5, Integer.toUnsignedLong(entry.mtimeSeconds()));
        put.setInt(6, entry.type());
        put.setBytes(7, FileNames.encode(entry.name()));
        put.setBytes(8, entry.type() == StoredEntry.DIRECTORY ? null : entry.data());
        put.executeUpdate();
    }

    private static StoreException damaged(Path path, long inode, String what) {
        return StoreException.damaged(path + ": row " + inode + " " + what + "; " + RESTORE, null);
    }

    static StoreException failure(Path path, String what, SQLException e) {
        var code = SQLiteErrorCode.getErrorCode(e.getErrorCode() & 0xFF);
        var next = switch (code) {
            case SQLITE_NOTADB, SQLITE_CORRUPT -> "it is damaged or not a database; " + RESTORE;
            case SQLITE_BUSY, SQLITE_LOCKED -> "another program has locked it; stop that program";
            case SQLITE_FULL -> "the disk is full; free some space";
            case SQLITE_READONLY, SQLITE_PERM, SQLITE_CANTOPEN -> "check the permissions of the file and its directory";
            default -> "check the disk and its free space";
        };
        var message = path + ": " + what + " (" + code + "): " + next;
        return code == SQLiteErrorCode.SQLITE_NOTADB || code == SQLiteErrorCode.SQLITE_CORRUPT
                ? StoreException.damaged(message, e)
                : new StoreException(message, e);
    }

    private static void closeQuietly(@Nullable Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            // The failure that led here is the one to report.
        }
    }

    /** Brings the log into the file and closes both. */
    @Override
    public void close() throws StoreException {
        try (lock) {
            checkpoints.close();
            connection.close();
        } catch (SQLException e) {
            throw failure(path, "cannot be closed", e);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
