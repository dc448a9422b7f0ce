package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** What all who use the file need. Connections commit by themselves, so that none keeps the file's log from being reused. */
final class Sql {
    /** Something that is done as a whole or not at all. */
    interface Task {
        void run() throws SQLException;
    }

    private Sql() {}

    /** The first value of a query; 0 if there is none. */
    static long number(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery(query)) {
            return result.next() ? result.getLong(1) : 0;
        }
    }

    /** How many rows it changed. */
    static int update(Connection connection, String change) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.executeUpdate(change);
        }
    }

    /** What was read cannot have been written; to be told as SQLite tells such things. */
    static SQLException damaged(String what) {
        return new SQLiteException(what, SQLiteErrorCode.SQLITE_CORRUPT);
    }

    static void atomically(Connection connection, Task task) throws SQLException {
        transaction(connection, "BEGIN IMMEDIATE", task);
    }

    /** For who only reads: nothing changes meanwhile, and the writer does not wait. */
    static void consistently(Connection connection, Task task) throws SQLException {
        transaction(connection, "BEGIN", task);
    }

    private static void transaction(Connection connection, String begin, Task task) throws SQLException {
        update(connection, begin);
        try {
            task.run();
            update(connection, "COMMIT");
        } catch (SQLException | RuntimeException | Error e) {
            rollBack(connection, e);
            throw e;
        }
    }

    private static void rollBack(Connection connection, Throwable cause) {
        try {
            update(connection, "ROLLBACK");
        } catch (SQLException again) {
            cause.addSuppressed(again); // some failures roll back by themselves
        }
    }
}
