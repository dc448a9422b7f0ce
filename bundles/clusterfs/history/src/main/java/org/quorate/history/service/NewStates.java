package org.quorate.history.service;

import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.store.StoredEntry;
import org.quorate.support.Sha256;

/**
 * States on their way into the file, within a transaction. They are collected: those of one path share a row, so do the paths of all, and
 * a content is written once however many have it. Used by one thread.
 */
final class NewStates {
    /** Who asks for the path of one state reads all in its row. */
    private static final int MAX_PATHS = 512;

    /** More would not fit into the quarter of a page that SQLite gives a row of an index. */
    private static final int MAX_STATES_IN_A_ROW = 12;

    private final MessageDigest sha256 = Sha256.create();
    private final NewRows rows;
    private final Prepared pathsRow;
    private final Prepared contentRow;
    private final Map<String, Row> open = new LinkedHashMap<>();
    private final Map<Content, Uses> contents = new HashMap<>();
    private final Packer paths = new Packer();
    private long firstId;
    private long nextId;

    private static final class Row {
        final Packer states = new Packer();
        long seq;
        int count;
    }

    private static final class Uses {
        final byte[] data;
        int count;

        Uses(byte[] data) {
            this.data = data;
        }
    }

    /** With what is run between two statements. */
    NewStates(Connection connection) {
        rows = new NewRows(connection, "state", "folder", "name", "seq", "states");
        pathsRow = new Prepared(connection, "INSERT INTO path (id, paths) VALUES (?, ?)");
        contentRow = new Prepared(
                connection,
                "INSERT INTO content (hash, uses, data) VALUES (?, ?, ?)"
                        + " ON CONFLICT (hash) DO UPDATE SET uses = uses + excluded.uses");
    }

    /** A transaction begins, with that id; what one that failed has left is forgotten. */
    void begin(long id) {
        rows.clear();
        paths.take();
        open.clear();
        contents.clear();
        firstId = id;
        nextId = id;
    }

    long nextId() {
        return nextId;
    }

    void put(long seq, PlacedEntry placed) throws SQLException {
        byte[] data = placed.entry().data();
        var hash = data.length == 0 ? Optional.<Content>empty() : Optional.of(use(data));
        add(Names.toText(placed.path()), state(seq, placed.entry(), hash));
    }

    void remove(long seq, PlacedEntry placed) throws SQLException {
        remove(seq, Names.toText(placed.path()), state(seq, placed.entry(), Optional.empty()));
    }

    /** For a path as the file has it. */
    void remove(long seq, String path, State before) throws SQLException {
        add(path, before.gone(nextId, seq));
    }

    private State state(long seq, StoredEntry of, Optional<Content> hash) {
        return new State(
                nextId,
                seq,
                of.type(),
                of.inode(),
                of.version(),
                of.writer(),
                of.mtimeSeconds(),
                of.data().length,
                hash);
    }

    private Content use(byte[] data) {
        var content = new Content(sha256.digest(data));
        contents.computeIfAbsent(content, _ -> new Uses(data)).count++;
        return content;
    }

    private void add(String path, State state) throws SQLException {
        var row = open.computeIfAbsent(path, _ -> new Row());
        if (row.count == MAX_STATES_IN_A_ROW) {
            write(path, row);
        }
        if (row.count++ == 0) {
            row.seq = state.seq();
        }
        state.pack(row.states);
        paths.text(path);
        if (++nextId - firstId == MAX_PATHS) {
            endRows();
        }
    }

    private void write(String path, Row row) throws SQLException {
        rows.add(Names.folder(path), Names.name(path), row.seq, row.states.take());
        row.count = 0;
    }

    /** States that come from now on share no row with those before, and can be kept when those are forgotten. */
    void endRows() throws SQLException {
        if (nextId == firstId) {
            return;
        }
        for (var row : open.entrySet()) {
            write(row.getKey(), row.getValue());
        }
        open.clear();
        for (var content : contents.entrySet()) {
            contentRow.update(content.getKey().hash(), content.getValue().count, content.getValue().data);
        }
        contents.clear();
        pathsRow.update(firstId, paths.take());
        firstId = nextId;
    }

    /** A query finds them all. */
    void flush() throws SQLException {
        endRows();
        rows.flush();
    }
}
