package org.quorate.history.service;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what paths were. Paths are as {@link Names#toText} gives them. Used by one thread at a time. */
final class States {
    private static final byte[] NOTHING = {};

    /** In the folder ?1, or in one below it: those begin with it and a slash, and 0 comes next. */
    private static final String BELOW = "(folder = ?1 OR folder >= ?1 || '/' AND folder < ?1 || '0')";

    private static final String ROW = "SELECT folder, name, states";
    private static final String LAST_ROWS = ROW + ", max(seq) FROM state ";

    private final Prepared backwards;
    private final Prepared children;
    private final Prepared below;
    private final Prepared present;
    private final Prepared paths;
    private final Prepared content;

    /** Is given one after the other, as they may be more than fit into memory. */
    interface Visitor {
        void visit(String path, State state) throws SQLException;
    }

    /** The paths of states that follow each other, from that id on. */
    record Paths(long firstId, List<String> paths) {
        long endId() {
            return firstId + paths.size();
        }
    }

    States(Connection connection) {
        backwards = new Prepared(
                connection, "SELECT states FROM state WHERE folder = ? AND name = ? AND seq <= ? ORDER BY seq DESC");
        children = new Prepared(connection, LAST_ROWS + "WHERE folder = ? AND seq <= ? GROUP BY name");
        below = new Prepared(
                connection,
                ROW + " FROM state WHERE " + BELOW + " AND seq > ?2 - " + Span.MAX_STEPS + " AND seq <= ?3");
        present = new Prepared(connection, LAST_ROWS + "GROUP BY folder, name");
        paths = new Prepared(
                connection,
                "SELECT id, paths FROM path WHERE id >= ifnull((SELECT max(id) FROM path WHERE id <= ?), 0) ORDER BY id");
        content = new Prepared(connection, "SELECT data FROM content WHERE hash = ?");
    }

    /** What is there after a step. */
    Optional<State> at(String path, long seq) throws SQLException {
        return newest(path, seq, 1).stream().filter(State::exists).findFirst();
    }

    /** So many at most of the states of a path up to a step, the newest first. */
    List<State> newest(String path, long upTo, int limit) throws SQLException {
        var found = new ArrayList<State>();
        try (var rows = backwards.query(Names.folder(path), Names.name(path), upTo)) {
            while (found.size() < limit && rows.next()) {
                for (var state : State.unpack(rows.getBytes(1)).reversed()) {
                    if (state.seq() <= upTo && found.size() < limit) {
                        found.add(state);
                    }
                }
            }
        }
        return found;
    }

    /** What is in a folder after a step, by name. */
    void children(String folder, long seq, Visitor visitor) throws SQLException {
        visitLast(children.query(folder, seq), seq, visitor);
    }

    /** All that is there after the newest step. */
    void present(Visitor visitor) throws SQLException {
        visitLast(present.query(), Long.MAX_VALUE, visitor);
    }

    private static void visitLast(ResultSet rows, long upTo, Visitor visitor) throws SQLException {
        try (rows) {
            while (rows.next()) {
                var last = State.unpack(rows.getBytes(3)).reversed().stream()
                        .filter(state -> state.seq() <= upTo)
                        .findFirst()
                        .filter(State::exists);
                if (last.isPresent()) {
                    visitor.visit(Names.path(rows.getString(1), rows.getString(2)), last.get());
                }
            }
        }
    }

    /** All states below a folder, which is not the root, that came after one step and up to another. */
    void below(String folder, long after, long upTo, Visitor visitor) throws SQLException {
        try (var rows = below.query(folder, after, upTo)) {
            while (rows.next()) {
                var path = Names.path(rows.getString(1), rows.getString(2));
                for (var state : State.unpack(rows.getBytes(3))) {
                    if (state.seq() > after && state.seq() <= upTo) {
                        visitor.visit(path, state);
                    }
                }
            }
        }
    }

    /** The row with the path of a state, or if that is forgotten, the next one. */
    Optional<Paths> pathsFrom(long id) throws SQLException {
        try (var rows = paths.query(id)) {
            while (rows.next()) {
                var row = new Paths(rows.getLong(1), new ArrayList<>());
                for (var from = new Unpacker(rows.getBytes(2)); from.hasMore(); ) {
                    row.paths().add(from.text());
                }
                if (id < row.endId()) {
                    return Optional.of(row);
                }
            }
        }
        return Optional.empty();
    }

    /** Of a state that is kept. */
    Optional<String> path(long id) throws SQLException {
        return pathsFrom(id)
                .filter(row -> row.firstId() <= id)
                .map(row -> row.paths().get((int) (id - row.firstId())));
    }

    /** Empty if they were forgotten since the state was read. */
    Optional<byte[]> content(State file) throws SQLException {
        if (file.hash().isEmpty()) {
            return Optional.of(NOTHING);
        }
        try (var row = content.query(file.hash().get().hash())) {
            return row.next() ? Optional.of(row.getBytes(1)) : Optional.empty();
        }
    }
}
