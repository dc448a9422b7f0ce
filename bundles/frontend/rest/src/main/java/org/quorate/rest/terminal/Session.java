package org.quorate.rest.terminal;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.rest.terminal.ByteWindow.OffsetException;
import org.quorate.terminal.TerminalChannel;
import org.quorate.threads.Supervised;

/** One terminal. Two threads move bytes between its channel and its buffers, so no request blocks on the channel. Thread safe. */
final class Session {
    /** The capacity for each direction. The writer waits while a buffer is full. */
    static final int BUFFER_BYTES = 64 * 1024;

    private static final System.Logger LOG = System.getLogger(Session.class.getName());

    /** The threads just wait again after this time. */
    private static final Duration THREAD_WAIT = Duration.ofMinutes(1);

    private final Caller owner;
    private final Target target;
    private final TerminalChannel channel;
    private final LongSupplier nanoTime;
    private final Consumer<String> onEnd;
    private final ByteWindow input = new ByteWindow(BUFFER_BYTES);
    private final ByteWindow output = new ByteWindow(BUFFER_BYTES);
    private final AtomicReference<@Nullable Size> pendingSize = new AtomicReference<>();
    private final AtomicReference<@Nullable String> endReason = new AtomicReference<>();
    private volatile long lastRequest;
    private volatile long lastTraffic;

    private record Size(int columns, int rows) {}

    private interface Pump {
        void run() throws IOException, OffsetException, InterruptedException;
    }

    /** Creates a session. {@code onEnd} is called once, with the reason. */
    Session(Caller owner, Target target, TerminalChannel channel, LongSupplier nanoTime, Consumer<String> onEnd) {
        this.owner = owner;
        this.target = target;
        this.channel = channel;
        this.nanoTime = nanoTime;
        this.onEnd = onEnd;
        lastRequest = nanoTime.getAsLong();
        lastTraffic = lastRequest;
    }

    void start() {
        startThread("output", () -> {
            try {
                pumpOutput();
            } finally {
                end(target.endOfOutput());
            }
        });
        startThread("input", this::pumpInput);
    }

    /** Uses a platform thread, because a pseudoterminal blocks in native calls. */
    private void startThread(String direction, Pump pump) {
        Thread.ofPlatform().daemon().name("quorate-terminal-" + direction).start(Supervised.logged(() -> {
            try {
                pump.run();
            } catch (IOException e) { // the channel has closed; the output thread reports that after the last bytes
                LOG.log(Level.DEBUG, "the {0} of {1} has ended: {2}", direction, target.name(), e.getMessage());
            } catch (OffsetException | InterruptedException e) {
                throw new IllegalStateException("the " + direction + " of " + target.name() + " has failed", e);
            }
        }));
    }

    private void pumpOutput() throws IOException, OffsetException, InterruptedException {
        long offset = 0;
        for (byte[] bytes = channel.read(); bytes.length > 0 && isOpen(); bytes = channel.read()) {
            lastTraffic = nanoTime.getAsLong();
            long start = offset;
            while (offset < start + bytes.length && isOpen()) {
                offset = output.write(start, bytes, THREAD_WAIT);
            }
        }
    }

    private void pumpInput() throws IOException, OffsetException, InterruptedException {
        long offset = 0;
        for (var chunk = input.read(0, THREAD_WAIT); !chunk.last(); chunk = input.read(offset, THREAD_WAIT)) {
            var size = pendingSize.getAndSet(null);
            if (size != null) {
                channel.resize(size.columns(), size.rows());
            }
            if (chunk.bytes().length > 0) {
                lastTraffic = nanoTime.getAsLong();
                channel.write(chunk.bytes());
                offset += chunk.bytes().length;
            }
        }
    }

    /** Acknowledges the output before {@code offset}, and waits for more. */
    ByteWindow.Chunk read(long offset, Duration timeout) throws OffsetException, InterruptedException {
        lastRequest = nanoTime.getAsLong();
        return output.read(offset, timeout);
    }

    /** Queues input, and returns the number of bytes accepted since the start. */
    long write(long offset, byte[] bytes, Duration timeout) throws OffsetException, InterruptedException {
        lastRequest = nanoTime.getAsLong();
        return input.write(offset, bytes, timeout);
    }

    /** Changes the size before any later input. */
    void resize(int columns, int rows) {
        pendingSize.set(new Size(columns, rows));
        input.wake();
    }

    /** Closes the channel and its program, unless the session has already ended. Buffered output stays readable. */
    void end(String reason) {
        if (!endReason.compareAndSet(null, reason)) {
            return;
        }
        input.finish();
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot close {0}: {1}", target.name(), e.getMessage());
        } finally {
            try {
                onEnd.accept(reason);
            } finally {
                output.finish();
            }
        }
    }

    Optional<String> endReason() {
        return Optional.ofNullable(endReason.get());
    }

    boolean isOpen() {
        return endReason.get() == null;
    }

    boolean belongsTo(Caller caller) {
        return owner.getName().equals(caller.getName());
    }

    Caller owner() {
        return owner;
    }

    Target target() {
        return target;
    }

    Duration sinceLastRequest() {
        return Duration.ofNanos(nanoTime.getAsLong() - lastRequest);
    }

    Duration sinceLastTraffic() {
        return Duration.ofNanos(nanoTime.getAsLong() - lastTraffic);
    }
}
