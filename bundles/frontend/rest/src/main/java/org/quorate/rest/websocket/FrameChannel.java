package org.quorate.rest.websocket;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The binary frames of a WebSocket as a blocking channel, for one reader and one writer. It holds at most one frame in each direction. */
abstract class FrameChannel implements ByteChannel {
    /** A peer that answers no ping, or accepts no data, for this long has gone. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration PING_INTERVAL = Duration.ofSeconds(30);

    private final BlockingQueue<Optional<ByteBuffer>> frames = new LinkedBlockingQueue<>();
    private ByteBuffer current = ByteBuffer.allocate(0);
    private volatile boolean open = true;

    /** Asks for one more call of {@link #received}. */
    abstract void demand();

    abstract void ping();

    abstract Future<?> send(ByteBuffer data);

    /** Copies the data of a frame. A control frame has none. */
    final void received(ByteBuffer data) {
        frames.add(Optional.of(ByteBuffer.allocate(data.remaining()).put(data).flip()));
    }

    /** Ends the input after the frames that have been received. */
    final void ended() {
        open = false;
        frames.add(Optional.empty());
    }

    @Override
    public final int read(ByteBuffer target) throws IOException {
        while (!current.hasRemaining()) {
            var frame = nextFrame();
            if (frame.isEmpty()) {
                ended();
                return -1;
            }
            current = frame.get();
        }
        int count = Math.min(target.remaining(), current.remaining());
        target.put(current.slice(current.position(), count));
        current.position(current.position() + count);
        return count;
    }

    private Optional<ByteBuffer> nextFrame() throws IOException {
        if (open) {
            demand();
        }
        try {
            for (long left = TIMEOUT.dividedBy(PING_INTERVAL); left > 0; left--) {
                var frame = frames.poll(PING_INTERVAL.toSeconds(), TimeUnit.SECONDS);
                if (frame != null) {
                    return frame;
                }
                ping();
            }
            throw new IOException("the peer does not respond");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public final int write(ByteBuffer source) throws IOException {
        int count = source.remaining();
        try {
            send(source.slice()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the peer accepts no data", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        source.position(source.limit());
        return count;
    }

    @Override
    public final boolean isOpen() {
        return open;
    }
}
