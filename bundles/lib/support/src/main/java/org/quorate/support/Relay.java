package org.quorate.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import org.quorate.threads.Supervised;

/** Copies between two blocking channels, so that a slow receiver slows down the sender. */
public final class Relay {
    private static final int BUFFER_BYTES = 32 * 1024;

    private Relay() {}

    /** Copies in both directions on new threads. When either channel ends, both are closed. */
    public static void start(ByteChannel one, ByteChannel other) {
        var threads = Thread.ofVirtual().name("quorate-relay");
        threads.start(Supervised.logged(() -> copy(one, other)));
        threads.start(Supervised.logged(() -> copy(other, one)));
    }

    private static void copy(ByteChannel source, ByteChannel target) {
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (source;
                target) {
            while (source.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    target.write(buffer);
                }
            }
        } catch (IOException _) {
            // a peer has disconnected, or the other direction has closed the channels
        }
    }
}
