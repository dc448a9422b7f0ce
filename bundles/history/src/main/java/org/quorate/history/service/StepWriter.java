package org.quorate.history.service;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.quorate.history.service.Backlog.Waiting;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.history.TreeVersion;
import org.quorate.spi.store.StoredEntry;
import org.quorate.tree.Author;

/** Writes steps, in their order. Used by one thread. */
final class StepWriter implements AutoCloseable {
    /** In place of {@link StoredEntry#FILE} and {@link StoredEntry#DIRECTORY}: nothing is there. */
    static final int GONE = 0;

    private static final byte[] NOTHING = {};

    /** They take some 50 µs. */
    private static final int STEPS_IN_A_ROW = 8;

    /** A batch is delayed by so much at most. */
    private static final long POLITE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Connection connection;
    private final MessageDigest sha256;
    private final NewRows steps;
    private final NewRows entries;
    private final PreparedStatement content;
    private final PreparedStatement present;
    private final PreparedStatement all;
    private final PreparedStatement shared;
    private final PreparedStatement snapshot;
    private long seq;

    /** A tree that others replaced, kept under that name. */
    record Lost(String name, long version, long replacedBy) {}

    StepWriter(Connection connection) throws SQLException {
        this.connection = connection;
        sha256 = sha256();
        steps = new NewRows(connection, "step", "seq", "version", "writer", "time", "cause", "alone", "user", "reason");
        entries = new NewRows(
                connection,
                "entry",
                "seq",
                "folder",
                "name",
                "kind",
                "inode",
                "version",
                "writer",
                "mtime",
                "size",
                "content");
        content = connection.prepareStatement("INSERT OR IGNORE INTO content (hash, data) VALUES (?, ?)");
        present = connection.prepareStatement("SELECT id, kind, inode, version, writer, mtime, size FROM entry"
                + " WHERE folder = ? AND name = ? ORDER BY seq DESC LIMIT 1");
        all = connection.prepareStatement("SELECT id, folder, name, kind, inode, version, writer, mtime, max(seq)"
                + " FROM entry GROUP BY folder, name");
        shared = connection.prepareStatement("UPDATE step SET alone = 0 WHERE alone");
        snapshot = connection.prepareStatement(
                "INSERT INTO snapshot (seq, version, time, replaced, entries) VALUES (?, ?, ?, ?, ?)");
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    /** All of them or none. Answers the trees that were lost. */
    List<Lost> write(List<Waiting> batch) throws SQLException {
        var lost = new ArrayList<Lost>();
        steps.clear();
        entries.clear();
        Sql.atomically(connection, () -> {
            seq = Math.max(
                    Sql.number(connection, "SELECT max(seq) FROM step"),
                    Sql.number(connection, "SELECT max(seq) FROM snapshot"));
            long began = System.nanoTime();
            for (var waiting : batch) {
                write(waiting).ifPresent(lost::add);
                giveWay(began);
            }
            flush();
        });
        return lost;
    }

    /**
     * Lets those have the processor for whom somebody waits; else they get it after a whole time slice. A low priority would do that, too, but
     * starve this thread on a busy machine.
     */
    @SuppressWarnings("ThreadPriorityCheck") // nothing but speed depends on the scheduler
    private void giveWay(long beganNanos) {
        if (seq % STEPS_IN_A_ROW == 0 && System.nanoTime() - beganNanos < POLITE_NANOS) {
            Thread.yield();
        }
    }

    private Optional<Lost> write(Waiting waiting) throws SQLException {
        var after = waiting.step().after();
        if (!(waiting.step() instanceof TreeStep.Made)) {
            flush(); // all others look at what was before
        }
        switch (waiting.step()) {
            case TreeStep.Found found -> found(found);
            case TreeStep.Made made -> {
                add(after, waiting.several() ? Cause.SEVERAL : Cause.MADE, made.alone(), made.author());
                put(made.put());
                remove(made.removed());
            }
            case TreeStep.TakenOver taken -> {
                boolean alone = Sql.number(connection, "SELECT count(*) FROM step WHERE alone") > 0;
                var lost = taken.diverged() || alone ? Optional.of(keep(taken)) : Optional.<Lost>empty();
                shared.executeUpdate();
                add(after, Cause.TAKEN_OVER, false, Optional.empty());
                put(taken.put());
                remove(taken.removed());
                return lost;
            }
            case TreeStep.Shared _ -> shared.executeUpdate();
        }
        return Optional.empty();
    }

    private void found(TreeStep.Found found) throws SQLException {
        var tree = found.after();
        try (var statement = connection.createStatement();
                var last = statement.executeQuery("SELECT version, writer, time FROM step ORDER BY seq DESC LIMIT 1")) {
            if (!last.next()) {
                add(tree, Cause.BEGUN, found.alone(), Optional.empty());
            } else if (last.getLong(1) == tree.version()
                    && (int) last.getLong(2) == tree.writer()
                    && (int) last.getLong(3) == tree.timeSeconds()) {
                return; // no step was missed
            } else {
                add(tree, Cause.FOUND, found.alone(), Optional.empty());
            }
        }
        compare(found.entries().get());
    }

    /** The tree before gets a number of its own, as its version can be that of another one soon. */
    private Lost keep(TreeStep.TakenOver taken) throws SQLException {
        long version = Sql.number(connection, "SELECT version FROM step ORDER BY seq DESC LIMIT 1");
        snapshot.setLong(1, ++seq);
        snapshot.setLong(2, version);
        snapshot.setLong(3, Instant.now().getEpochSecond());
        snapshot.setLong(4, taken.after().version());
        snapshot.setInt(5, taken.put().size() + taken.removed().size());
        snapshot.executeUpdate();
        var name = Points.SNAPSHOT + Sql.number(connection, "SELECT max(id) FROM snapshot");
        return new Lost(name, version, taken.after().version());
    }

    private void add(TreeVersion after, Cause cause, boolean alone, Optional<Author> author) throws SQLException {
        steps.add(
                ++seq,
                after.version(),
                Integer.toUnsignedLong(after.writer()),
                Integer.toUnsignedLong(after.timeSeconds()),
                cause.ordinal(),
                alone ? 1 : 0,
                author.map(Author::user).orElse(null),
                author.map(Author::reason).orElse(null));
    }

    private void put(Iterable<PlacedEntry> made) throws SQLException {
        for (var placed : made) {
            add(placed.path(), placed.entry().type(), placed.entry());
        }
    }

    private void remove(Iterable<PlacedEntry> gone) throws SQLException {
        for (var placed : gone) {
            add(placed.path(), GONE, placed.entry());
        }
    }

    private void add(String path, int kind, StoredEntry of) throws SQLException {
        var text = Names.toText(path);
        int size = kind == GONE ? 0 : of.data().length;
        entries.add(
                seq,
                Names.folder(text),
                Names.name(text),
                kind,
                of.inode(),
                of.version(),
                Integer.toUnsignedLong(of.writer()),
                Integer.toUnsignedLong(of.mtimeSeconds()),
                size,
                size == 0 ? null : store(of.data()));
    }

    /** Answers by what it is found. */
    private byte[] store(byte[] data) throws SQLException {
        byte[] hash = sha256.digest(data);
        content.setBytes(1, hash);
        content.setBytes(2, data);
        content.executeUpdate();
        return hash;
    }

    private void flush() throws SQLException {
        steps.flush();
        entries.flush();
    }

    /** Writes what is otherwise in the tree than in the file. */
    private void compare(Stream<PlacedEntry> tree) throws SQLException {
        Set<Long> same = new HashSet<>();
        for (var placed : (Iterable<PlacedEntry>) tree::iterator) {
            long known = known(placed);
            if (known == 0) {
                add(placed.path(), placed.entry().type(), placed.entry());
            } else {
                same.add(known);
            }
        }
        flush();
        var gone = new ArrayList<PlacedEntry>();
        try (var rows = all.executeQuery()) {
            while (rows.next()) {
                if (rows.getInt(4) != GONE && rows.getLong(9) < seq && !same.contains(rows.getLong(1))) {
                    gone.add(gone(rows));
                }
            }
        }
        remove(gone);
    }

    private static PlacedEntry gone(ResultSet row) throws SQLException {
        var path = Names.fromText(Names.path(row.getString(2), row.getString(3)));
        int writer = (int) row.getLong(7);
        int mtime = (int) row.getLong(8);
        return new PlacedEntry(
                path, new StoredEntry(row.getLong(5), 0, row.getLong(6), writer, mtime, GONE, "", NOTHING));
    }

    /** The row that says that the entry is there as it is, or 0. */
    private long known(PlacedEntry placed) throws SQLException {
        var text = Names.toText(placed.path());
        present.setString(1, Names.folder(text));
        present.setString(2, Names.name(text));
        try (var row = present.executeQuery()) {
            var entry = placed.entry();
            boolean same = row.next()
                    && row.getInt(2) == entry.type()
                    && row.getLong(3) == entry.inode()
                    && row.getLong(4) == entry.version()
                    && (int) row.getLong(5) == entry.writer()
                    && (int) row.getLong(6) == entry.mtimeSeconds()
                    && row.getInt(7) == entry.data().length;
            return same ? row.getLong(1) : 0;
        }
    }

    void forget(Budget budget) throws SQLException {
        budget.keep(connection, Instant.now().getEpochSecond());
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
