package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.history.service.Span.Step;

/** Finds steps that are kept. Used by one thread at a time. */
final class Steps {
    private static final String SELECT = "SELECT " + Span.COLUMNS + " FROM span ";

    private final Prepared upTo;
    private final Prepared after;
    private final Prepared backwards;
    private final Prepared nearVersion;
    private final Prepared belowVersion;

    Steps(Connection connection) {
        upTo = new Prepared(connection, SELECT + "WHERE seq <= ? ORDER BY seq DESC LIMIT 1");
        after = new Prepared(connection, SELECT + "WHERE seq > ? ORDER BY seq LIMIT 1");
        backwards = new Prepared(connection, SELECT + "ORDER BY seq DESC");
        nearVersion = new Prepared(
                connection,
                SELECT + "INDEXED BY span_version WHERE version > ?1 - " + Span.MAX_STEPS
                        + " AND version <= ?1 ORDER BY seq DESC");
        belowVersion = new Prepared(
                connection,
                SELECT + "WHERE version > (SELECT max(version) FROM span WHERE version <= ?1) - " + Span.MAX_STEPS
                        + " AND version <= ?1");
    }

    /** The span that a step is in, or else the last one before it. */
    Optional<Span> spanUpTo(long seq) throws SQLException {
        return spans(upTo, seq).stream().findFirst();
    }

    /** The first span that begins after a step; after 0, the oldest. */
    Optional<Span> spanAfter(long seq) throws SQLException {
        return spans(after, seq).stream().findFirst();
    }

    Optional<Step> step(long seq) throws SQLException {
        return spanUpTo(seq).flatMap(span -> span.step(seq));
    }

    Optional<Step> oldest() throws SQLException {
        return spanAfter(0).map(Span::first);
    }

    Optional<Step> newest() throws SQLException {
        return spanUpTo(Long.MAX_VALUE).map(Span::last);
    }

    /** So many at most, the newest first. */
    List<Step> newest(int limit, Predicate<Step> wanted) throws SQLException {
        var steps = new ArrayList<Step>();
        try (var rows = backwards.query()) {
            while (steps.size() < limit && rows.next()) {
                Span.of(rows).steps().reversed().stream()
                        .filter(wanted)
                        .limit(limit - steps.size())
                        .forEach(steps::add);
            }
        }
        return steps;
    }

    /** The newest if there are several. */
    Optional<Step> withVersion(long version) throws SQLException {
        return spans(nearVersion, version).stream()
                .flatMap(span -> span.withVersion(version).stream())
                .findFirst();
    }

    /** The highest version of a step that is not above that one; 0 if there is none. */
    long versionUpTo(long version) throws SQLException {
        return spans(belowVersion, version).stream()
                .mapToLong(span -> Math.min(span.last().version(), version))
                .max()
                .orElse(0);
    }

    private static List<Span> spans(Prepared query, long value) throws SQLException {
        var spans = new ArrayList<Span>();
        try (var rows = query.query(value)) {
            while (rows.next()) {
                spans.add(Span.of(rows));
            }
        }
        return spans;
    }
}
