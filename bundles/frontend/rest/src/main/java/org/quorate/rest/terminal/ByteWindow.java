package org.quorate.rest.terminal;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The unacknowledged part of a byte stream. Both sides name offsets in the stream, so either can repeat a call whose response was lost.
 * Thread safe.
 */
final class ByteWindow {
    private final byte[] bytes;
    private long start;
    private int length;
    private boolean finished;
    private boolean woken;

    /** Reports an offset outside the window. */
    static final class OffsetException extends Exception {
        private static final long serialVersionUID = 1L;

        OffsetException(String message) {
            super(message);
        }
    }

    /**
     * The result of a read.
     *
     * @param last whether the stream ends after these bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // a copy that belongs to the reader
    record Chunk(byte[] bytes, boolean last) {}

    ByteWindow(int capacity) {
        bytes = new byte[capacity];
    }

    /**
     * Appends as much of {@code data} as fits, except for the part that was appended before. Waits only while nothing fits.
     *
     * @param offset the position of {@code data} in the stream
     * @return the length of the stream
     */
    synchronized long write(long offset, byte[] data, Duration timeout) throws OffsetException, InterruptedException {
        if (offset > end()) {
            throw new OffsetException("must be at most " + end() + ", the number of bytes received so far");
        }
        await(() -> length < bytes.length || offset + data.length <= end(), timeout);
        int known = (int) Math.min(data.length, end() - offset);
        int count = finished ? 0 : Math.min(data.length - known, bytes.length - length);
        System.arraycopy(data, known, bytes, length, count);
        length += count;
        notifyAll();
        return end();
    }

    /** Discards the bytes before {@code offset}, and returns those from there on. Waits while there are none. */
    synchronized Chunk read(long offset, Duration timeout) throws OffsetException, InterruptedException {
        requireWithin(offset);
        int acknowledged = (int) (offset - start);
        length -= acknowledged;
        System.arraycopy(bytes, acknowledged, bytes, 0, length);
        start = offset;
        notifyAll();
        await(() -> end() > offset || woken, timeout);
        woken = false;
        requireWithin(offset); // another reader may have advanced meanwhile
        return new Chunk(Arrays.copyOf(bytes, length), finished);
    }

    /** Lets the current or next read return without bytes. */
    synchronized void wake() {
        woken = true;
        notifyAll();
    }

    /** Ends the stream. The bytes in the window stay readable. */
    synchronized void finish() {
        finished = true;
        notifyAll();
    }

    private long end() {
        return start + length;
    }

    private void requireWithin(long offset) throws OffsetException {
        if (offset < start || offset > end()) {
            throw new OffsetException("must be from " + start + " to " + end() + "; earlier bytes were acknowledged");
        }
    }

    private synchronized void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!finished && !condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }
}
