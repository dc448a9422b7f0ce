package org.quorate.quorum.disk.sbd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.quorate.spi.command.Table;

/** A text of up to 63 bytes in a field of 64, padded with NUL. */
final class TextField {
    static final int BYTES = 64;

    private TextField() {}

    static boolean fits(String text) {
        return text.getBytes(UTF_8).length < BYTES;
    }

    /** Replaces control characters, because the text appears in messages. */
    static String read(ByteBuffer sector, int offset) {
        int length = 0;
        while (length < BYTES && sector.get(offset + length) != 0) length++;
        var bytes = new byte[length];
        sector.get(offset, bytes);
        return Table.printable(new String(bytes, UTF_8));
    }

    /** Shortens a text that does not fit. */
    static void write(ByteBuffer sector, int offset, String text) {
        var bytes = text.getBytes(UTF_8);
        sector.put(offset, bytes, 0, Math.min(bytes.length, BYTES - 1));
    }
}
