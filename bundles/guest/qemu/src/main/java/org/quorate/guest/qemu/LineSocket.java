package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A Unix socket that carries lines. Deadlines are values of {@link System#nanoTime}. Not thread safe. */
final class LineSocket implements AutoCloseable {
    private static final int MAX_LINE_BYTES = 8 << 20;
    private static final long RETRY_MILLIS = 10;

    /** Reports a line beyond the limit. Its beginning has been discarded. */
    static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLongException(String message) {
            super(message);
        }
    }

    private final int maxLineBytes;
    private final Path path;
    private final SocketChannel channel;
    private final Selector selector;
    private final ByteBuffer input = ByteBuffer.allocate(8192).flip();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private LineSocket(Path path, SocketChannel channel, Selector selector, int maxLineBytes) {
        this.maxLineBytes = maxLineBytes;
        this.path = path;
        this.channel = channel;
        this.selector = selector;
    }

    static LineSocket connect(Path path, long deadline) throws IOException, InterruptedException {
        return connect(path, deadline, MAX_LINE_BYTES);
    }

    static LineSocket connect(Path path, long deadline, int maxLineBytes) throws IOException, InterruptedException {
        while (true) {
            var channel = SocketChannel.open(StandardProtocolFamily.UNIX);
            try {
                channel.configureBlocking(false);
                channel.connect(UnixDomainSocketAddress.of(path));
                return new LineSocket(path, channel, Selector.open(), maxLineBytes);
            } catch (IOException e) {
                channel.close();
                // A full backlog has no exception class of its own.
                boolean busy = e instanceof SocketException && !(e instanceof ConnectException) && Files.exists(path);
                if (!busy || deadline - System.nanoTime() <= 0) {
                    throw new IOException("cannot connect to " + path + ": " + e.getMessage(), e);
                }
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    void write(byte[] bytes, long deadline) throws IOException, InterruptedException {
        var output = ByteBuffer.wrap(bytes);
        while (output.hasRemaining()) {
            if (channel.write(output) == 0) {
                await(SelectionKey.OP_WRITE, deadline);
            }
        }
    }

    /** Returns the next line. After a timeout, the next call continues the same line. */
    String readLine(long deadline) throws IOException, InterruptedException {
        while (true) {
            while (input.hasRemaining()) {
                byte next = input.get();
                if (next == '\n') {
                    var text = line.toString(UTF_8);
                    line.reset();
                    return text;
                }
                line.write(next);
            }
            if (line.size() > maxLineBytes) {
                line.reset();
                throw new TooLongException(path + " sent a line of more than " + maxLineBytes + " bytes");
            }
            int count;
            try {
                count = channel.read(input.clear());
            } finally {
                input.flip();
            }
            if (count < 0) {
                throw new EOFException("QEMU closed " + path);
            }
            if (count == 0) {
                await(SelectionKey.OP_READ, deadline);
            }
        }
    }

    private void await(int operation, long deadline) throws IOException, InterruptedException {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
            throw new SocketTimeoutException("QEMU does not respond on " + path);
        }
        channel.register(selector, operation);
        selector.select(_ -> {}, Math.ceilDiv(remaining, 1_000_000));
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Override
    public void close() {
        for (var resource : List.<Closeable>of(selector, channel)) {
            try {
                resource.close();
            } catch (IOException _) {
                // The descriptor is released regardless, and nothing is buffered.
            }
        }
    }
}
