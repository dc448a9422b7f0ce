package org.quorate.clusterfs.nio;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;

/**
 * What is written between two flushes is one change, so that {@code Files.write} and its like replace a file at once
 * instead of in pieces of 8 KiB. The refusal is that of the flush or the close.
 */
final class WholeOutput extends OutputStream {
    private final SeekableByteChannel channel;
    private final int maxBytes;
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();

    WholeOutput(SeekableByteChannel channel, int maxBytes) {
        this.channel = channel;
        this.maxBytes = maxBytes;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int room = maxBytes + 1 - waiting.size(); // one byte too much is refused as a million are
        waiting.write(bytes, offset, Math.min(length, room));
        if (length >= room) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        if (waiting.size() > 0) {
            var all = ByteBuffer.wrap(waiting.toByteArray());
            waiting.reset();
            channel.write(all);
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            flush();
        }
    }
}
