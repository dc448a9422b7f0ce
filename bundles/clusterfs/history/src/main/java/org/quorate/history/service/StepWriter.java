package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.history.service.Backlog.Waiting;
import org.quorate.history.service.Span.Step;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.history.TreeVersion;
import org.quorate.tree.Author;

/** Writes steps, in their order. Used by one thread. */
final class StepWriter implements AutoCloseable {
    /** A span is forgotten as a whole: with so many bytes of files it ends, or a small budget would keep little. */
    private static final int SPAN_BYTES = 64 << 10;

    private final Connection connection;
    private final Steps steps;
    private final States states;
    private final NewStates newStates;
    private final Pruner pruner;
    private final Prepared spanRow;
    private final Prepared shared;
    private final Prepared snapshot;
    private long seq;

    // ---- the span that is not written yet

    private final List<Step> span = new ArrayList<>();
    private boolean spanAlone;
    private long spanBytes;

    /** A tree that others replaced, kept under that name. */
    record Lost(String name, long version, long replacedBy) {}

    StepWriter(Connection connection) {
        this.connection = connection;
        steps = new Steps(connection);
        states = new States(connection);
        newStates = new NewStates(connection);
        pruner = new Pruner(connection, steps, states);
        spanRow = new Prepared(
                connection, "INSERT INTO span (" + Span.COLUMNS + ", alone) VALUES (?, ?, ?, ?, ?, ?, ?, ?)");
        shared = new Prepared(connection, "UPDATE span SET alone = 0 WHERE alone");
        snapshot = new Prepared(
                connection,
                "INSERT INTO snapshot (seq, state, version, time, replaced, entries) VALUES (?, ?, ?, ?, ?, ?)");
    }

    /** All of them or none. Answers the trees that were lost. */
    List<Lost> write(List<Waiting> batch) throws SQLException {
        var lost = new ArrayList<Lost>();
        Sql.atomically(connection, () -> {
            var newest = steps.newest(); // a snapshot is followed by a step
            seq = newest.map(Step::seq).orElse(0L);
            newStates.begin(newest.map(Step::endState).orElse(1L));
            span.clear();
            for (var waiting : batch) {
                write(waiting).ifPresent(lost::add);
            }
            flush();
        });
        return lost;
    }

    private Optional<Lost> write(Waiting waiting) throws SQLException {
        var after = waiting.step().after();
        if (!(waiting.step() instanceof TreeStep.Made)) {
            flush(); // all others look at what was before
        }
        switch (waiting.step()) {
            case TreeStep.Found found -> found(found);
            case TreeStep.Made made -> {
                var cause = waiting.several() ? Cause.SEVERAL : Cause.MADE;
                add(after, cause, made.alone(), made.author(), () -> change(made.put(), made.removed()));
            }
            case TreeStep.TakenOver taken -> {
                boolean alone = Sql.number(connection, "SELECT count(*) FROM span WHERE alone") > 0;
                var lost = taken.diverged() || alone ? Optional.of(keep(taken)) : Optional.<Lost>empty();
                shared.update();
                add(after, Cause.TAKEN_OVER, false, Optional.empty(), () -> change(taken.put(), taken.removed()));
                return lost;
            }
            case TreeStep.Shared _ -> shared.update();
        }
        return Optional.empty();
    }

    private void found(TreeStep.Found found) throws SQLException {
        var tree = found.after();
        var newest = steps.newest().map(step -> new TreeVersion(step.version(), step.writer(), step.timeSeconds()));
        if (!newest.equals(Optional.of(tree))) { // else no step was missed
            var cause = newest.isEmpty() ? Cause.BEGUN : Cause.FOUND;
            add(
                    tree,
                    cause,
                    found.alone(),
                    Optional.empty(),
                    () -> compare(found.entries().get()));
        }
    }

    /** The tree before gets a number of its own, as its version can be that of another one soon. */
    private Lost keep(TreeStep.TakenOver taken) throws SQLException {
        long version = steps.newest().map(Step::version).orElse(0L);
        snapshot.update(
                ++seq,
                newStates.nextId(),
                version,
                Instant.now().getEpochSecond(),
                taken.after().version(),
                taken.put().size() + taken.removed().size());
        var name = Points.SNAPSHOT + Sql.number(connection, "SELECT max(id) FROM snapshot");
        return new Lost(name, version, taken.after().version());
    }

    /** One step, with the states that the task adds. */
    private void add(TreeVersion after, Cause cause, boolean alone, Optional<Author> author, Sql.Task changes)
            throws SQLException {
        seq++;
        boolean joins = !span.isEmpty()
                && span.size() < Span.MAX_STEPS
                && spanBytes < SPAN_BYTES
                && spanAlone == alone
                && span.getLast().isFollowedBy(seq, after.version(), cause, author);
        if (!joins) {
            endSpan();
            spanAlone = alone;
            spanBytes = 0;
        }
        long first = newStates.nextId();
        changes.run();
        span.add(new Step(
                seq, after.version(), after.writer(), after.timeSeconds(), cause, author, first, newStates.nextId()));
    }

    private void change(List<PlacedEntry> put, List<PlacedEntry> removed) throws SQLException {
        for (var placed : put) {
            newStates.put(seq, placed);
            spanBytes += placed.entry().data().length;
        }
        for (var placed : removed) {
            newStates.remove(seq, placed);
        }
    }

    /** Adds what is otherwise in the tree than in the file. */
    private void compare(Stream<PlacedEntry> tree) throws SQLException {
        var same = new HashSet<Long>();
        for (var placed : (Iterable<PlacedEntry>) tree::iterator) {
            var known = states.at(Names.toText(placed.path()), seq).filter(state -> state.isOf(placed.entry()));
            if (known.isPresent()) {
                same.add(known.get().id());
            } else {
                newStates.put(seq, placed);
            }
        }
        newStates.flush();
        var gone = new LinkedHashMap<String, State>();
        states.present((path, state) -> {
            if (state.seq() < seq && !same.contains(state.id())) {
                gone.put(path, state);
            }
        });
        for (var entry : gone.entrySet()) {
            newStates.remove(seq, entry.getKey(), entry.getValue());
        }
    }

    private void endSpan() throws SQLException {
        if (span.isEmpty()) {
            return;
        }
        newStates.endRows();
        var first = span.getFirst();
        spanRow.update(
                first.seq(),
                first.version(),
                first.firstState(),
                first.cause().ordinal(),
                first.author().map(Author::user).orElse(null),
                first.author().map(Author::reason).orElse(null),
                new Span(span).packed(),
                spanAlone ? 1 : 0);
        span.clear();
    }

    private void flush() throws SQLException {
        endSpan();
        newStates.flush();
    }

    void forget(Budget budget) throws SQLException {
        pruner.keepWithin(budget);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
