package org.quorate.history.service;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.quorate.history.HistoryException;
import org.quorate.history.TreeHistory;
import org.quorate.history.service.Span.Step;

/** Finds the step that a version names, or says why there is none. Used by one thread at a time. */
final class Points {
    /** With a number behind it, the name of a tree that lost. */
    static final String SNAPSHOT = "lost";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final Connection connection;
    private final Steps steps;

    Points(Connection connection, Steps steps) {
        this.connection = connection;
        this.steps = steps;
    }

    /** The step with that version, the newest if there are several; 0 if none is kept. */
    long find(String name) throws SQLException {
        if (name.equals(TreeHistory.NOW)) {
            return steps.newest().map(Step::seq).orElse(0L);
        }
        if (name.matches("\\d{1,18}")) {
            return steps.withVersion(Long.parseLong(name)).map(Step::seq).orElse(0L);
        }
        if (name.matches(SNAPSHOT + "\\d{1,18}")) {
            return Sql.number(connection, "SELECT seq FROM snapshot WHERE id = " + name.substring(SNAPSHOT.length()));
        }
        return 0;
    }

    long existing(String name) throws SQLException, HistoryException {
        long seq = find(name);
        if (seq == 0) {
            throw new HistoryException(missing(name));
        }
        return seq;
    }

    /** The id after that of the last state that came up to a step or a snapshot, if that is kept. */
    Optional<Long> endState(long seq) throws SQLException {
        long ofSnapshot = Sql.number(connection, "SELECT state FROM snapshot WHERE seq = " + seq);
        return ofSnapshot > 0 ? Optional.of(ofSnapshot) : steps.step(seq).map(Step::endState);
    }

    private String missing(String name) throws SQLException {
        if (name.matches(SNAPSHOT + "\\d{1,18}")) {
            return "snapshot " + name + " does not exist; 'quorate file snapshots' lists the available snapshots";
        }
        if (!name.matches("\\d{1,18}")) {
            return "version " + name + ": must be a number, " + TreeHistory.NOW + ", or the name of a snapshot";
        }
        long version = Long.parseLong(name);
        long newest = steps.versionUpTo(Long.MAX_VALUE);
        if (version > newest) {
            return "version " + name + " does not exist yet: the newest is " + newest;
        }
        var oldest = steps.oldest().filter(step -> version < step.version());
        if (oldest.isPresent()) {
            var time = TIME.format(
                    Instant.ofEpochSecond(Integer.toUnsignedLong(oldest.get().timeSeconds())));
            return "version " + name + " is no longer retained: the oldest is "
                    + oldest.get().version() + " of " + time + "; raise max.bytes or max.days of " + HistoryRecorder.PID
                    + " to retain more in future";
        }
        long before = steps.versionUpTo(version);
        long after = Sql.number(connection, "SELECT min(version) FROM span WHERE version > " + version);
        return "version " + name + " never existed on this node, which went from " + before + " to " + after
                + " in one step; use one of these versions, or try another node";
    }
}
