package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.quorate.history.service.States.Paths;

/**
 * Forgets what is beyond the budget: the oldest steps first, span by span; when one is left, the oldest snapshots. Only the paths of a span
 * are looked at, so that it takes as long in a large file as in a small one. Of their states those stay that a tree still has which is kept,
 * each with rows of its own. Used by one thread.
 */
final class Forgetting {
    /** In one transaction, whose pages are all in the log of the file. */
    private static final int MAX_SPANS = 64;

    private final Connection connection;
    private final Steps steps;
    private final States states;
    private final Courtesy courtesy;
    private final Prepared deleteStates;
    private final Prepared insertState;
    private final Prepared deletePaths;
    private final Prepared insertPath;
    private final Prepared deleteContent;
    private final Prepared releaseContent;
    private final Packer packer = new Packer();

    Forgetting(Connection connection, Steps steps, States states, Courtesy courtesy) {
        this.connection = connection;
        this.steps = steps;
        this.states = states;
        this.courtesy = courtesy;
        deleteStates = new Prepared(connection, "DELETE FROM state WHERE folder = ? AND name = ? AND seq <= ?");
        insertState = new Prepared(connection, "INSERT INTO state (folder, name, seq, states) VALUES (?, ?, ?, ?)");
        deletePaths = new Prepared(connection, "DELETE FROM path WHERE id = ?");
        insertPath = new Prepared(connection, "INSERT INTO path (id, paths) VALUES (?, ?)");
        deleteContent = new Prepared(connection, "DELETE FROM content WHERE hash = ? AND uses = 1");
        releaseContent = new Prepared(connection, "UPDATE content SET uses = uses - 1 WHERE hash = ?");
    }

    void keepWithin(Budget budget, long nowSeconds) throws SQLException {
        long oldestSeconds = budget.oldestSeconds(nowSeconds);
        while (isOldestSpanBeyond(budget, oldestSeconds)) {
            Sql.atomically(connection, () -> {
                for (int i = 0; i < MAX_SPANS && isOldestSpanBeyond(budget, oldestSeconds); i++) {
                    forgetOldestSpan();
                }
            });
        }
        forgetSnapshots("time < " + oldestSeconds);
        boolean more = true;
        while (more && bytes() > budget.maxBytes()) {
            more = forgetSnapshots("id = (SELECT min(id) FROM snapshot)");
        }
    }

    /** The last step that is too old stays: its tree is the one that was there when the days began. */
    private boolean isOldestSpanBeyond(Budget budget, long oldestSeconds) throws SQLException {
        var second = steps.spanAfter(Sql.number(connection, "SELECT min(seq) FROM span"));
        return second.isPresent()
                && (Integer.toUnsignedLong(second.get().first().timeSeconds()) < oldestSeconds
                        || bytes() > budget.maxBytes());
    }

    /** What is used of the file, which never becomes smaller. */
    private long bytes() throws SQLException {
        long pages = Sql.number(connection, "PRAGMA page_count") - Sql.number(connection, "PRAGMA freelist_count");
        return pages * Sql.number(connection, "PRAGMA page_size");
    }

    private void forgetOldestSpan() throws SQLException {
        var span = steps.spanAfter(0).orElseThrow();
        Sql.update(connection, "DELETE FROM span WHERE seq = " + span.first().seq());
        thinOut(span.first().firstState(), span.last().endState(), span.last().seq());
    }

    /** Answers whether there were any. */
    private boolean forgetSnapshots(String which) throws SQLException {
        if (Sql.number(connection, "SELECT count(*) FROM snapshot WHERE " + which) == 0) {
            return false;
        }
        Sql.atomically(connection, () -> {
            Sql.update(connection, "DELETE FROM snapshot WHERE " + which);
            var oldest = steps.oldest().orElseThrow(() -> Sql.damaged("a snapshot without a step"));
            thinOut(0, oldest.firstState(), oldest.seq() - 1);
        });
        return true;
    }

    /** Of the paths of these states, whose steps are forgotten, and are that one at the latest. */
    private void thinOut(long firstId, long endId, long lastSeq) throws SQLException {
        var snapshots = snapshots();
        for (long id = firstId; id < endId; ) {
            var found = states.pathsFrom(id).filter(row -> row.firstId() < endId);
            if (found.isEmpty()) {
                return;
            }
            var row = found.get();
            deletePaths.update(row.firstId());
            for (var path : new TreeSet<>(row.paths())) {
                thinOut(path, row, lastSeq, snapshots);
                courtesy.giveWay();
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

    /** Of one path, its states up to the end of a row of paths that is deleted. */
    private void thinOut(String path, Paths row, long lastSeq, NavigableSet<Long> snapshots) throws SQLException {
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

    /** The last one, and those that a snapshot has. That nothing is there needs no state where there was nothing before. */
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
