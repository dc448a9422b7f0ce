package org.quorate.cli.pve;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Copies bytes between the operator and a serial port until Ctrl+O, the end of the input, or the end of the guest. */
final class SerialRelay {
    private static final byte CTRL_O = 0x0f;
    private static final int CHUNK_BYTES = 4096;

    /** After the end of piped input, the guest's reply is complete when the port has been silent for this long. */
    private static final Duration SILENCE = Duration.ofSeconds(1);

    /** Ends the relay after piped input even if the guest never stops writing. */
    private static final Duration MAX_REPLY_TIME = Duration.ofSeconds(10);

    private final SocketChannel port;
    private final InputStream input;
    private final OutputStream output;
    private final Semaphore received = new Semaphore(0);

    SerialRelay(SocketChannel port, InputStream input, OutputStream output) {
        this.port = port;
        this.input = input;
        this.output = output;
    }

    void run() throws IOException {
        Thread.ofPlatform().daemon().name("input").start(this::send);
        var buffer = ByteBuffer.allocate(CHUNK_BYTES);
        try {
            while (port.read(buffer.clear()) >= 0) {
                output.write(buffer.array(), 0, buffer.position());
                received.release();
            }
        } catch (ClosedChannelException _) {
            // The input thread has ended the session.
        }
    }

    private void send() {
        var chunk = new byte[CHUNK_BYTES];
        try (port) {
            for (int length = input.read(chunk); length >= 0; length = input.read(chunk)) {
                int end = 0;
                while (end < length && chunk[end] != CTRL_O) {
                    end++;
                }
                for (var bytes = ByteBuffer.wrap(chunk, 0, end); bytes.hasRemaining(); ) {
                    port.write(bytes);
                }
                if (end < length) {
                    return;
                }
            }
            awaitSilence();
        } catch (IOException | InterruptedException _) {
            // The guest or the terminal is gone; closing the port ends the relay.
        }
    }

    private void awaitSilence() throws InterruptedException {
        long begun = System.nanoTime();
        do {
            received.drainPermits();
        } while (received.tryAcquire(SILENCE.toMillis(), TimeUnit.MILLISECONDS)
                && System.nanoTime() - begun < MAX_REPLY_TIME.toNanos());
    }
}
