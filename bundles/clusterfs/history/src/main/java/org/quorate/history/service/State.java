package org.quorate.history.service;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.store.StoredEntry;

/**
 * What a path is from a step on. Packed are the numbers in this order, and then the hash if the size is not 0.
 *
 * @param id counts the states of all paths, from 1 on, in the order of their steps
 * @param seq the step
 * @param type as in {@link StoredEntry}, like the four after it; or {@link #GONE}, and then those are of what was there
 * @param hash empty if there are no bytes
 */
record State(
        long id,
        long seq,
        int type,
        long inode,
        long version,
        int writer,
        int mtimeSeconds,
        int size,
        Optional<Content> hash) {
    /** In place of {@link StoredEntry#FILE} and {@link StoredEntry#DIRECTORY}: nothing is there. */
    static final int GONE = 0;

    boolean exists() {
        return type != GONE;
    }

    boolean isDirectory() {
        return type == StoredEntry.DIRECTORY;
    }

    /** Whether the entry is there as it is, for all that can be told without its bytes. */
    boolean isOf(StoredEntry entry) {
        return type == entry.type()
                && inode == entry.inode()
                && version == entry.version()
                && writer == entry.writer()
                && mtimeSeconds == entry.mtimeSeconds()
                && size == entry.data().length;
    }

    /** That from that step on this is not there any more. */
    State gone(long goneId, long goneSeq) {
        return new State(goneId, goneSeq, GONE, inode, version, writer, mtimeSeconds, 0, Optional.empty());
    }

    Packer pack(Packer to) {
        to.number(id).number(seq).number(type).number(inode).number(version);
        to.unsigned(writer).unsigned(mtimeSeconds).number(size);
        return hash.isPresent() ? to.bytes(hash.get().hash()) : to;
    }

    /** Those of one row, the oldest first; at least one. */
    static List<State> unpack(byte @Nullable [] row) throws SQLException {
        var states = new ArrayList<State>();
        for (var from = new Unpacker(row); from.hasMore(); ) {
            states.add(unpack(from));
        }
        return states;
    }

    private static State unpack(Unpacker from) throws SQLException {
        long id = from.number();
        long seq = from.number();
        int type = from.unsigned();
        long inode = from.number();
        long version = from.number();
        int writer = from.unsigned();
        int mtime = from.unsigned();
        int size = from.unsigned();
        var hash = size == 0 ? Optional.<Content>empty() : Optional.of(new Content(from.bytes(Content.HASH_BYTES)));
        return new State(id, seq, type, inode, version, writer, mtime, size, hash);
    }
}
