package org.quorate.history.service;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.tree.Author;

/**
 * Steps that share a row: changes that follow each other, in number and in version, and have the same author. Any other step is alone in its
 * span. The row tells of the first step; packed are, of each, its writer, its time, and how many states it has.
 */
record Span(List<Step> steps) {
    /** Who asks for one step reads all of its span. */
    static final int MAX_STEPS = 256;

    static final String COLUMNS = "seq, version, state, cause, user, reason, steps";

    /**
     * What happened.
     *
     * @param seq its own number
     * @param version of the tree after it, like writer and time
     * @param firstState the id of the first state that it brought
     * @param endState the id after that of its last one
     */
    record Step(
            long seq,
            long version,
            int writer,
            int timeSeconds,
            Cause cause,
            Optional<Author> author,
            long firstState,
            long endState) {
        /** Whether that one can be in the same span, after this one. */
        boolean isFollowedBy(long nextSeq, long nextVersion, Cause nextCause, Optional<Author> nextAuthor) {
            return cause == Cause.MADE
                    && nextCause == Cause.MADE
                    && nextSeq == seq + 1
                    && nextVersion == version + 1
                    && nextAuthor.equals(author);
        }
    }

    /** Of a row with the {@link #COLUMNS}. */
    static Span of(ResultSet row) throws SQLException {
        long seq = row.getLong(1);
        long version = row.getLong(2);
        long state = row.getLong(3);
        var cause = Cause.of(row.getInt(4));
        var user = row.getString(5);
        var author = user == null ? Optional.<Author>empty() : Optional.of(new Author(user, row.getString(6)));
        var steps = new ArrayList<Step>();
        for (var from = new Unpacker(row.getBytes(7));
                from.hasMore();
                state = steps.getLast().endState()) {
            int writer = from.unsigned();
            int time = from.unsigned();
            steps.add(new Step(seq++, version++, writer, time, cause, author, state, state + from.number()));
        }
        return new Span(steps);
    }

    byte[] packed() {
        var to = new Packer();
        for (var step : steps) {
            to.unsigned(step.writer()).unsigned(step.timeSeconds()).number(step.endState() - step.firstState());
        }
        return to.take();
    }

    Step first() {
        return steps.getFirst();
    }

    Step last() {
        return steps.getLast();
    }

    Optional<Step> step(long seq) {
        return at(seq - first().seq());
    }

    Optional<Step> withVersion(long version) {
        return at(version - first().version());
    }

    private Optional<Step> at(long index) {
        return index >= 0 && index < steps.size() ? Optional.of(steps.get((int) index)) : Optional.empty();
    }
}
