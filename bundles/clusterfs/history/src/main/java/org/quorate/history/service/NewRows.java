package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Rows on their way into a table, within a transaction. Several in one statement cost SQLite two fifths less, if it need not be able to take
 * that statement back by itself: so who fails ends the transaction. Used by one thread.
 */
final class NewRows {
    private static final int ROWS_AT_ONCE = 16;

    private final int columns;
    private final Prepared one;
    private final Prepared several;
    private final List<Object> values = new ArrayList<>();

    /** With what is run after each statement. */
    NewRows(Connection connection, String table, String... names) {
        columns = names.length;
        var head = "INSERT OR ROLLBACK INTO " + table + " (" + String.join(", ", names) + ") VALUES ";
        var row = "(" + String.join(", ", Collections.nCopies(columns, "?")) + ")";
        one = new Prepared(connection, head + row);
        several = new Prepared(connection, head + String.join(", ", Collections.nCopies(ROWS_AT_ONCE, row)));
    }

    /** A query finds it after {@link #flush}. */
    void add(Object... row) throws SQLException {
        assert row.length == columns : "expected one value per column";
        Collections.addAll(values, row);
        if (values.size() == ROWS_AT_ONCE * columns) {
            flush(several, values.size());
        }
    }

    void flush() throws SQLException {
        flush(one, columns);
    }

    private void flush(Prepared statement, int parameters) throws SQLException {
        for (int from = 0; from < values.size(); from += parameters) {
            statement.update(values.subList(from, from + parameters).toArray());
        }
        values.clear();
    }

    /** Forgets what a transaction that failed has left. */
    void clear() {
        values.clear();
    }
}
