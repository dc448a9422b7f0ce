package org.quorate.history.service;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.quorate.history.TreeHistory;
import org.quorate.history.service.Span.Step;
import org.quorate.spi.history.PastEntry;

/**
 * Trees of the past, entry by entry. An inode is the number of the step and, behind it, that of the entry's state: both fit
 * for two thousand million steps, ten a second for seven years. Thread safe: one question at a time.
 */
final class PastReader implements AutoCloseable {
    private static final int STATE_BITS = 31;
    private static final long STATE_MASK = (1L << STATE_BITS) - 1;

    /** More would be slow to list, and of no use to a reader; the others are there by their numbers. */
    private static final int LISTED = 100;

    private static final String SNAPSHOTS = "SELECT seq, id, version, time FROM snapshot";

    private final Connection connection;
    private final Steps steps;
    private final States states;
    private final Points points;
    private final Prepared snapshot;
    private final Prepared snapshots;

    /** A tree: its step, its name, and when it was made. */
    private record Past(long seq, String name, long version, int time) {
        static Past of(Step step) {
            return new Past(step.seq(), Long.toString(step.version()), step.version(), step.timeSeconds());
        }

        static Past of(ResultSet snapshot) throws SQLException {
            var name = Points.SNAPSHOT + snapshot.getLong(2);
            return new Past(snapshot.getLong(1), name, snapshot.getLong(3), (int) snapshot.getLong(4));
        }

        boolean hasInodes() {
            return seq < STATE_MASK;
        }

        /** Of the root for 0. */
        long inode(long stateId) {
            return seq << STATE_BITS | stateId;
        }

        PastEntry root() {
            return new PastEntry(inode(0), 0, name, "", true, 0, version, time);
        }
    }

    PastReader(Connection connection) {
        this.connection = connection;
        steps = new Steps(connection);
        states = new States(connection);
        points = new Points(connection, steps);
        snapshot = new Prepared(connection, SNAPSHOTS + " WHERE seq = ?");
        snapshots = new Prepared(connection, SNAPSHOTS);
    }

    synchronized Optional<PastEntry> entry(long inode) throws SQLException {
        var tree = tree(inode >> STATE_BITS);
        if (tree.isEmpty() || (inode & STATE_MASK) == 0) {
            return tree.map(Past::root);
        }
        var path = states.path(inode & STATE_MASK);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        var folder = states.at(Names.folder(path.get()), tree.get().seq());
        long parent = tree.get().inode(folder.map(State::id).orElse(0L));
        return entry(tree.get(), parent, path.get()).filter(entry -> entry.inode() == inode);
    }

    /** A tree by its name, if it is kept. */
    synchronized Optional<PastEntry> tree(String name) throws SQLException {
        long seq = name.equals(TreeHistory.NOW) ? 0 : points.find(name);
        return tree(seq).filter(found -> found.name().equals(name)).map(Past::root);
    }

    /** The newest, and those that lost. */
    synchronized List<PastEntry> trees() throws SQLException {
        var trees = new ArrayList<Past>();
        steps.newest(LISTED, _ -> true).forEach(step -> trees.add(Past.of(step)));
        try (var rows = snapshots.query()) {
            while (rows.next()) {
                trees.add(Past.of(rows));
            }
        }
        var names = new HashSet<String>();
        return trees.stream()
                .sorted(Comparator.comparingLong(Past::seq).reversed())
                .filter(tree -> tree.hasInodes() && names.add(tree.name()))
                .map(Past::root)
                .toList();
    }

    private Optional<Past> tree(long seq) throws SQLException {
        var tree = steps.step(seq).map(Past::of);
        if (tree.isEmpty()) {
            try (var row = snapshot.query(seq)) {
                tree = row.next() ? Optional.of(Past.of(row)) : tree;
            }
        }
        return tree.filter(Past::hasInodes);
    }

    synchronized Optional<PastEntry> child(PastEntry folder, String name) throws SQLException {
        var tree = tree(folder.inode() >> STATE_BITS);
        if (tree.isEmpty()) {
            return Optional.empty();
        }
        return entry(tree.get(), folder.inode(), Names.toText(Names.path(folder.path(), name)));
    }

    synchronized List<PastEntry> children(PastEntry folder) throws SQLException {
        var entries = new ArrayList<PastEntry>();
        var tree = tree(folder.inode() >> STATE_BITS);
        if (tree.isPresent()) {
            states.children(
                    Names.toText(folder.path()),
                    tree.get().seq(),
                    (path, state) ->
                            entry(tree.get(), folder.inode(), path, state).ifPresent(entries::add));
        }
        return entries;
    }

    private Optional<PastEntry> entry(Past tree, long parent, String path) throws SQLException {
        return states.at(path, tree.seq()).flatMap(state -> entry(tree, parent, path, state));
    }

    private static Optional<PastEntry> entry(Past tree, long parent, String path, State state) {
        if (state.id() > STATE_MASK) {
            return Optional.empty();
        }
        return Optional.of(new PastEntry(
                tree.inode(state.id()),
                parent,
                tree.name(),
                Names.fromText(path),
                state.isDirectory(),
                state.size(),
                state.version(),
                state.mtimeSeconds()));
    }

    synchronized Optional<byte[]> content(long inode) throws SQLException {
        long id = inode & STATE_MASK;
        var path = states.path(id);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        var file = states.at(path.get(), inode >> STATE_BITS).filter(state -> state.id() == id && !state.isDirectory());
        return file.isPresent() ? states.content(file.get()) : Optional.empty();
    }

    @Override
    public synchronized void close() throws SQLException {
        connection.close();
    }
}
