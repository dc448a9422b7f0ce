package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import org.quorate.history.HistoryException;

/** The three connections to one history file. */
record OpenHistory(StepWriter writer, StepReader reader, PastReader past) implements AutoCloseable {
    /** Opens the file, and creates it if it is missing. */
    static OpenHistory of(HistoryFile file) throws HistoryException, SQLException {
        file.prepare();
        var connections = new ArrayList<Connection>();
        try {
            while (connections.size() < 3) {
                connections.add(file.connect());
            }
        } catch (SQLException e) {
            for (var connection : connections) {
                connection.close();
            }
            throw e;
        }
        return new OpenHistory(
                new StepWriter(connections.get(0)),
                new StepReader(connections.get(1)),
                new PastReader(connections.get(2)));
    }

    @Override
    public void close() throws SQLException {
        try (writer;
                past) {
            reader.close();
        }
    }
}
