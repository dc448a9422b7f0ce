package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.quorate.history.service.States.Paths;

/**
 * Deletes history that exceeds the budget: first the oldest steps, span by span, and when one span is left, the oldest
 * snapshots. It visits only the paths of a span, so the cost does not depend on the file size. States that a retained
 * version still needs are kept, each in its own rows. Not thread safe.
 */
final class Pruner {
    /** Maximum number of spans per transaction; all pages of a transaction are held in the write-ahead log. */
    private static final int MAX_SPANS = 64;

    private final Connection connection;
    private final Steps steps;
    private final States states;
    private final Prepared deleteStates;
    private final Prepared insertState;
    private final Prepared deletePaths;
    private final Prepared insertPath;
    private final Prepared deleteContent;
    private final Prepared releaseContent;
    private final Packer packer = new Packer();

    Pruner(Connection connection, Steps steps, States states) {
        this.connection = connection;
        this.steps = steps;
        this.states = states;
        deleteStates = new Prepared(connection, "DELETE FROM state WHERE folder = ? AND name = ? AND seq <= ?");
        insertState = new Prepared(connection, "INSERT INTO state (folder, name, seq, states) VALUES (?, ?, ?, ?)");
        deletePaths = new Prepared(connection, "DELETE FROM path WHERE id = ?");
        insertPath = new Prepared(connection, "INSERT INTO path (id, paths) VALUES (?, ?)");
        deleteContent = new Prepared(connection, "DELETE FROM content WHERE hash = ? AND uses = 1");
        releaseContent = new Prepared(connection, "UPDATE content SET uses = uses - 1 WHERE hash = ?");
    }

    void keepWithin(Budget budget) throws SQLException {
        long oldestSeconds = budget.oldestSeconds();
        while (isOldestSpanBeyond(budget, oldestSeconds)) {
            Sql.atomically(connection, () -> {
                for (int i = 0; i < MAX_SPANS && isOldestSpanBeyond(budget, oldestSeconds); i++) {
                    deleteOldestSpan();
                }
            });
        }
        deleteSnapshots("time < " + oldestSeconds);
        boolean more = true;
        while (more && bytes() > budget.maxBytes()) {
            more = deleteSnapshots("id = (SELECT min(id) FROM snapshot)");
        }
    }

    /** The last expired step is kept, because it holds the state at the start of the retention period. */
    private boolean isOldestSpanBeyond(Budget budget, long oldestSeconds) throws SQLException {
        var second = steps.spanAfter(Sql.number(connection, "SELECT min(seq) FROM span"));
        return second.isPresent()
                && (Integer.toUnsignedLong(second.get().first().timeSeconds()) < oldestSeconds
                        || bytes() > budget.maxBytes());
    }

    /** Returns the bytes in use; the file itself never shrinks. */
    private long bytes() throws SQLException {
        long pages = Sql.number(connection, "PRAGMA page_count") - Sql.number(connection, "PRAGMA freelist_count");
        return pages * Sql.number(connection, "PRAGMA page_size");
    }

    private void deleteOldestSpan() throws SQLException {
        var span = steps.spanAfter(0).orElseThrow();
        Sql.update(connection, "DELETE FROM span WHERE seq = " + span.first().seq());
        prune(span.first().firstState(), span.last().endState(), span.last().seq());
    }

    /** Returns whether any snapshot was deleted. */
    private boolean deleteSnapshots(String which) throws SQLException {
        if (Sql.number(connection, "SELECT count(*) FROM snapshot WHERE " + which) == 0) {
            return false;
        }
        Sql.atomically(connection, () -> {
            Sql.update(connection, "DELETE FROM snapshot WHERE " + which);
            var oldest = steps.oldest().orElseThrow(() -> Sql.damaged("a snapshot without a step"));
            prune(0, oldest.firstState(), oldest.seq() - 1);
        });
        return true;
    }

    /** Prunes the paths of a range of states whose steps, up to {@code lastSeq}, were deleted. */
    private void prune(long firstId, long endId, long lastSeq) throws SQLException {
        var snapshots = snapshots();
        for (long id = firstId; id < endId; ) {
            var found = states.pathsFrom(id).filter(row -> row.firstId() < endId);
            if (found.isEmpty()) {
                return;
            }
            var row = found.get();
            deletePaths.update(row.firstId());
            for (var path : new TreeSet<>(row.paths())) {
                prune(path, row, lastSeq, snapshots);
            }
            id = row.endId();
        }
    }

    private NavigableSet<Long> snapshots() throws SQLException {
        var seqs = new TreeSet<Long>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT seq FROM snapshot")) {
            while (rows.next()) {
                seqs.add(rows.getLong(1));
            }
        }
        return seqs;
    }

    /** Prunes the states of one path, up to the end of a deleted row of paths. */
    private void prune(String path, Paths row, long lastSeq, NavigableSet<Long> snapshots) throws SQLException {
        var old = states.newest(path, lastSeq, Integer.MAX_VALUE).reversed().stream()
                .filter(state -> state.id() < row.endId())
                .toList();
        var kept = needed(old, snapshots);
        for (var state : old) {
            boolean hasPath = state.id() < row.firstId();
            if (!kept.contains(state)) {
                drop(state, hasPath);
            } else if (!hasPath) {
                insertPath.update(state.id(), packer.text(path).take());
            }
        }
        if (kept.size() < old.size()) {
            replace(path, old.getLast().seq(), kept);
        }
    }

    /**
     * Returns the last state and those that a snapshot needs. A deletion is needed only if the path existed before it.
     */
    private static List<State> needed(List<State> old, NavigableSet<Long> snapshots) {
        var kept = new ArrayList<State>();
        for (int i = 0; i < old.size(); i++) {
            var state = old.get(i);
            boolean seen = i == old.size() - 1
                    || !snapshots.subSet(state.seq(), old.get(i + 1).seq()).isEmpty();
            if (seen && (state.exists() || !kept.isEmpty() && kept.getLast().exists())) {
                kept.add(state);
            }
        }
        return kept;
    }

    private void drop(State state, boolean hasPath) throws SQLException {
        if (hasPath) {
            deletePaths.update(state.id());
        }
        if (state.hash().isPresent()) {
            byte[] hash = state.hash().get().hash();
            if (deleteContent.update(hash) == 0) {
                releaseContent.update(hash);
            }
        }
    }

    private void replace(String path, long upTo, List<State> kept) throws SQLException {
        deleteStates.update(Names.folder(path), Names.name(path), upTo);
        for (var state : kept) {
            insertState.update(
                    Names.folder(path),
                    Names.name(path),
                    state.seq(),
                    state.pack(packer).take());
        }
    }
}
