package org.quorate.history.service;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A statement that is used again and again, and ends with its connection. The driver destroys one that has failed, as on a full disk; then it
 * is prepared anew. Used by one thread at a time.
 */
final class Prepared {
    private final Connection connection;
    private final String sql;
    private @Nullable PreparedStatement statement;

    Prepared(Connection connection, String sql) {
        this.connection = connection;
        this.sql = sql;
    }

    /** Answers how many rows it changed. */
    int update(@Nullable Object... parameters) throws SQLException {
        return with(parameters).executeUpdate();
    }

    /** To be closed before it is asked again. */
    ResultSet query(Object... parameters) throws SQLException {
        return with(parameters).executeQuery();
    }

    private PreparedStatement with(@Nullable Object[] parameters) throws SQLException {
        if (statement == null || !isWhole(statement)) {
            statement = connection.prepareStatement(sql);
        }
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    /** It does not say that it is closed. */
    private static boolean isWhole(PreparedStatement statement) {
        try {
            statement.clearParameters();
            return true;
        } catch (SQLException _) {
            return false;
        }
    }
}
