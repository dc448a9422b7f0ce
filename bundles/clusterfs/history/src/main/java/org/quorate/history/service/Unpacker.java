package org.quorate.history.service;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link Packer} has made. A value that ends too soon is damage of the file, and told as SQLite tells its own. */
final class Unpacker {
    private final byte[] bytes;
    private int position;

    Unpacker(byte @Nullable [] bytes) throws SQLException {
        if (bytes == null || bytes.length == 0) {
            throw Sql.damaged("a value is empty");
        }
        this.bytes = bytes;
    }

    boolean hasMore() {
        return position < bytes.length;
    }

    long number() throws SQLException {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes[skip(1)];
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw Sql.damaged("a number is truncated");
    }

    int unsigned() throws SQLException {
        return (int) number();
    }

    String text() throws SQLException {
        int length = unsigned();
        return new String(bytes, skip(length), length, StandardCharsets.UTF_8);
    }

    byte[] bytes(int length) throws SQLException {
        int from = skip(length);
        return Arrays.copyOfRange(bytes, from, from + length);
    }

    /** Answers where they begin. */
    private int skip(int length) throws SQLException {
        if (length < 0 || length > bytes.length - position) {
            throw Sql.damaged("a value is truncated");
        }
        position += length;
        return position - length;
    }
}
