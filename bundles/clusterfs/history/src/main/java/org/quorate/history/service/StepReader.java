package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.history.EntryChange;
import org.quorate.history.EntryChange.Kind;
import org.quorate.history.HistoryException;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;
import org.quorate.history.service.Span.Step;
import org.quorate.history.service.States.Paths;
import org.quorate.tree.Author;

/** Answers what steps changed, and what differs between two of them. Thread safe: one question at a time. */
final class StepReader implements AutoCloseable {
    /** Of one step; whoever wants all of them asks what differs. */
    private static final int MAX_ENTRIES = 1000;

    private static final Comparator<String> BY_FOLDER =
            Comparator.comparing(Names::folder).thenComparing(Names::name);

    private static final Paths NO_PATHS = new Paths(0, List.of());

    private final Connection connection;
    private final Steps steps;
    private final States states;
    private final Points points;

    /** The row that was read last, in this question: the next step is likely to have its paths there, too. */
    private Paths paths = NO_PATHS;

    StepReader(Connection connection) {
        this.connection = connection;
        steps = new Steps(connection);
        states = new States(connection);
        points = new Points(connection, steps);
    }

    /** The step that a version names. */
    synchronized long step(String version) throws SQLException, HistoryException {
        return points.existing(version);
    }

    /** The version after a step. */
    synchronized long version(long step) throws SQLException {
        return steps.step(step).orElseThrow(StepReader::forgotten).version();
    }

    private static SQLException forgotten() {
        return new SQLException("the version has just been deleted from the history; use a newer one");
    }

    /** Steps that changed something at or below a path, the newest first. */
    synchronized List<TreeChange> changes(String path, int limit) throws SQLException {
        var text = Names.toText(path);
        var changes = new ArrayList<TreeChange>();
        ask(() -> {
            var found = text.isEmpty()
                    ? steps.newest(limit, step -> step.endState() > step.firstState())
                    : stepsAt(text, limit);
            for (var step : found) {
                changes.add(change(step, text));
            }
        });
        return changes;
    }

    /** Of the file as it is at one moment. */
    private void ask(Sql.Task question) throws SQLException {
        paths = NO_PATHS;
        Sql.consistently(connection, question);
    }

    private List<Step> stepsAt(String path, int limit) throws SQLException {
        var seqs = new TreeSet<Long>(Comparator.reverseOrder());
        states.newest(path, Long.MAX_VALUE, limit).forEach(state -> seqs.add(state.seq()));
        states.below(path, 0, Long.MAX_VALUE, (_, state) -> addWithin(seqs, state.seq(), limit));
        var found = new ArrayList<Step>();
        Optional<Span> span = Optional.empty();
        for (long seq : seqs) {
            if (span.isEmpty() || span.get().first().seq() > seq) {
                span = steps.spanUpTo(seq);
            }
            span.flatMap(kept -> kept.step(seq)).ifPresent(found::add);
        }
        return found;
    }

    private static <T> void addWithin(TreeSet<T> first, T next, int limit) {
        if (first.add(next) && first.size() > limit) {
            first.removeLast();
        }
    }

    private TreeChange change(Step step, String folder) throws SQLException {
        var shown = new TreeSet<>(BY_FOLDER);
        eachPath(step.firstState(), step.endState(), path -> {
            if (Names.isAtOrBelow(path, folder)) {
                addWithin(shown, path, MAX_ENTRIES);
            }
        });
        var left = left(step);
        var entries = new ArrayList<EntryChange>(shown.size());
        for (var path : shown) {
            entries.add(entry(path, states.newest(path, step.seq(), 2), left));
        }
        return new TreeChange(
                step.version(),
                step.timeSeconds(),
                step.writer(),
                step.author().map(Author::user),
                step.author().map(Author::reason).orElse(step.cause().reason()),
                List.copyOf(entries));
    }

    /** The paths that inodes have left in a step. Of one change alone: other steps are too large for it. */
    private Map<Long, String> left(Step step) throws SQLException {
        var left = new HashMap<Long, String>();
        if (step.cause() == Cause.MADE && step.endState() - step.firstState() > 1) {
            var all = new ArrayList<String>();
            eachPath(step.firstState(), step.endState(), all::add);
            for (var path : all) {
                states.newest(path, step.seq(), 1).stream()
                        .filter(state -> !state.exists())
                        .forEach(gone -> left.put(gone.inode(), path));
            }
        }
        return left;
    }

    /** Of a state, and the one before it if there is one. */
    private static EntryChange entry(String path, List<State> newest, Map<Long, String> left) throws SQLException {
        if (newest.isEmpty()) {
            throw Sql.damaged("a path without a state");
        }
        var state = newest.getFirst();
        var before = newest.stream().skip(1).filter(State::exists).findFirst();
        var kind = before.isEmpty() ? Kind.ADDED : Kind.CHANGED;
        return new EntryChange(
                Names.fromText(path),
                state.exists() ? kind : Kind.REMOVED,
                Optional.ofNullable(state.exists() ? left.get(state.inode()) : null)
                        .map(Names::fromText),
                state.exists()
                        ? state.isDirectory()
                        : before.filter(State::isDirectory).isPresent(),
                state.size(),
                state.writer());
    }

    /** Of the states with these ids that are kept. */
    private void eachPath(long firstId, long endId, Consumer<String> action) throws SQLException {
        for (long id = firstId; id < endId; id++) {
            if (id < paths.firstId() || id >= paths.endId()) {
                var next = states.pathsFrom(id).filter(row -> row.firstId() < endId);
                if (next.isEmpty()) {
                    return;
                }
                paths = next.get();
                id = Math.max(id, paths.firstId());
            }
            action.accept(paths.paths().get((int) (id - paths.firstId())));
        }
    }

    /** What differs at and below a path, by path. */
    synchronized List<Delta> differences(String path, long from, long to) throws SQLException {
        var differences = new ArrayList<Delta>();
        ask(() -> {
            for (var changed : changed(Names.toText(path), Math.min(from, to), Math.max(from, to))) {
                var delta = new Delta(Names.fromText(changed), states.at(changed, from), states.at(changed, to));
                if (!delta.isNone()) {
                    differences.add(delta);
                }
            }
        });
        return differences;
    }

    /** Paths that may have changed after one step and up to another. */
    private TreeSet<String> changed(String path, long after, long upTo) throws SQLException {
        long firstId = points.endState(after).orElseThrow(StepReader::forgotten);
        long endId = points.endState(upTo).orElseThrow(StepReader::forgotten);
        var changed = new TreeSet<String>();
        if (path.isEmpty()) {
            eachPath(firstId, endId, changed::add);
        } else {
            changed.add(path);
            states.below(path, after, upTo, (below, _) -> changed.add(below));
        }
        return changed;
    }

    /** What is at a path at a step. */
    synchronized Optional<State> at(String path, long seq) throws SQLException {
        return states.at(Names.toText(path), seq);
    }

    synchronized byte[] content(State file) throws SQLException {
        return states.content(file).orElseThrow(StepReader::forgotten);
    }

    synchronized List<Snapshot> snapshots() throws SQLException {
        var snapshots = new ArrayList<Snapshot>();
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(
                        "SELECT id, version, time, replaced, entries FROM snapshot ORDER BY id DESC")) {
            while (row.next()) {
                snapshots.add(new Snapshot(
                        Points.SNAPSHOT + row.getLong(1),
                        row.getLong(2),
                        (int) row.getLong(3),
                        row.getLong(4),
                        row.getInt(5)));
            }
        }
        return snapshots;
    }

    @Override
    public synchronized void close() throws SQLException {
        connection.close();
    }
}
