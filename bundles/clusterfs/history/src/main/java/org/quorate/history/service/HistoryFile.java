package org.quorate.history.service;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.quorate.history.HistoryException;
import org.quorate.support.DurableFiles;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;

/**
 * The file and its tables.
 *
 * <p>A step is what happened, by a number of its own, as two steps can have one version: that of a tree that lost, and that of the winner.
 * What a row costs hardly depends on what is in it, so rows hold several things:
 *
 * <ul>
 *   <li>{@code span}: steps, see {@link Span}.
 *   <li>{@code state}: what a path was from steps of one span on, see {@link State}; {@code seq} is the first of these steps.
 *   <li>{@code path}: the paths of states of one span, from the one with that id on.
 *   <li>{@code content}: bytes of a file, once for all the states that use them.
 *   <li>{@code snapshot}: a step whose tree is kept although others replaced it; {@code state} is the id of the first one after it.
 * </ul>
 */
record HistoryFile(Path path) {
    private static final int VERSION = 2;
    private static final int BUSY_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_LOG_BYTES = 16 << 20;

    private static final String[] CREATE = {
        """
        CREATE TABLE span (
          seq     INTEGER PRIMARY KEY NOT NULL,
          version INTEGER NOT NULL,
          state   INTEGER NOT NULL,
          cause   INTEGER NOT NULL,
          alone   INTEGER NOT NULL,
          user    TEXT,
          reason  TEXT,
          steps   BLOB NOT NULL)""",
        "CREATE INDEX span_version ON span (version)",
        "CREATE INDEX span_alone ON span (seq) WHERE alone",
        """
        CREATE TABLE state (
          folder TEXT NOT NULL,
          name   TEXT NOT NULL,
          seq    INTEGER NOT NULL,
          states BLOB NOT NULL,
          PRIMARY KEY (folder, name, seq)) WITHOUT ROWID""",
        "CREATE TABLE path (id INTEGER PRIMARY KEY NOT NULL, paths BLOB NOT NULL)",
        "CREATE TABLE content (hash BLOB PRIMARY KEY NOT NULL, uses INTEGER NOT NULL, data BLOB NOT NULL)",
        """
        CREATE TABLE snapshot (
          id       INTEGER PRIMARY KEY AUTOINCREMENT,
          seq      INTEGER NOT NULL,
          state    INTEGER NOT NULL,
          version  INTEGER NOT NULL,
          time     INTEGER NOT NULL,
          replaced INTEGER NOT NULL,
          entries  INTEGER NOT NULL)""",
        "PRAGMA user_version = " + VERSION
    };

    /** Makes the file if there is none. Only its owner may read it: keys and tokens are in it. */
    HistoryFile prepare() throws HistoryException, SQLException {
        try {
            Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
            Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            // That of an earlier process.
        } catch (IOException e) {
            throw new HistoryException(
                    path + ": cannot be created (" + e + "); check the directory, its permissions and free space");
        }
        try (var connection = connect()) {
            long version = Sql.number(connection, "PRAGMA user_version");
            if (version == 0) {
                Sql.atomically(connection, () -> {
                    for (var table : CREATE) {
                        Sql.update(connection, table);
                    }
                });
            } else if (version != VERSION) {
                throw new HistoryException(path + ": has version " + version + ", but this release supports version "
                        + VERSION + "; move the file away to start a new history");
            }
            return this;
        }
    }

    /** Returns where a damaged file is kept. */
    Path kept() {
        return path.resolveSibling(path.getFileName() + ".damaged");
    }

    /** Moves the closed file and its logs to {@link #kept}, replacing an earlier damaged file. */
    void setAside() throws HistoryException {
        try {
            if (!Files.exists(path)) {
                return;
            }
            for (var suffix : List.of("-wal", "-shm", "")) { // the logs first: they would corrupt a new file
                var from = Path.of(path + suffix);
                var to = Path.of(kept() + suffix);
                Files.deleteIfExists(to);
                if (Files.exists(from)) {
                    DurableFiles.move(from, to);
                }
            }
        } catch (IOException e) {
            throw new HistoryException(
                    path + ": is damaged and cannot be moved (" + e + "); check the permissions of its directory");
        }
    }

    static boolean isDamage(SQLException e) {
        var code = SQLiteErrorCode.getErrorCode(e.getErrorCode() & 0xFF);
        return code == SQLiteErrorCode.SQLITE_NOTADB || code == SQLiteErrorCode.SQLITE_CORRUPT;
    }

    Connection connect() throws SQLException {
        var config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setJournalSizeLimit(MAX_LOG_BYTES);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        config.setGetGeneratedKeys(false); // else each change is followed by a query
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + path.toAbsolutePath());
        return source.getConnection();
    }

    HistoryException failure(String what, SQLException e) {
        var code = SQLiteErrorCode.getErrorCode(e.getErrorCode() & 0xFF);
        var next = switch (code) {
            case SQLITE_NOTADB, SQLITE_CORRUPT ->
                "it is damaged; the node moves it to " + kept().getFileName() + " and starts a new history";
            case SQLITE_FULL -> "the disk is full; free some space";
            case SQLITE_READONLY, SQLITE_PERM, SQLITE_CANTOPEN -> "check the permissions of the file and its directory";
            case SQLITE_OK -> e.getMessage(); // not SQLite's
            default -> "check the disk";
        };
        return new HistoryException(path + ": " + what + " (" + code.name() + "): " + next);
    }
}
