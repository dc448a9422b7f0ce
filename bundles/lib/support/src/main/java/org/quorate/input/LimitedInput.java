package org.quorate.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Fails after {@link #MAX_BYTES}, so that reading the whole stream, or one line of it, needs bounded memory. */
public final class LimitedInput extends InputStream {
    /** 1 MiB, which is also the limit of a file in the cluster file system. */
    public static final int MAX_BYTES = 1 << 20;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final InputStream source;
    private long count;

    /** Indicates that the input exceeds {@link #MAX_BYTES}. The message is worded to follow the name of the input. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception whose message states the limit. */
        public TooLargeException() {
            super("larger than the limit of " + MAX_BYTES + " bytes");
        }
    }

    /** Limits the source, which is closed with this stream. */
    public LimitedInput(InputStream source) {
        this.source = source;
    }

    /** Reads a whole file. Counts what it reads, because devices and pipes report no size. */
    public static byte[] bytes(Path file) throws IOException {
        try (var in = new LimitedInput(Files.newInputStream(file))) {
            return in.readAllBytes();
        }
    }

    /** Reads a whole file as UTF-8, without a leading byte order mark. */
    public static String text(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return text(in);
        }
    }

    /** Reads the rest of a stream as UTF-8, without a leading byte order mark. */
    public static String text(InputStream in) throws IOException {
        try {
            var text = UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(new LimitedInput(in).readAllBytes()))
                    .toString();
            return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new IOException("not valid UTF-8", e);
        }
    }

    @Override
    public int read() throws IOException {
        int next = source.read();
        count(next < 0 ? 0 : 1);
        return next;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = source.read(buffer, offset, length);
        count(Math.max(read, 0));
        return read;
    }

    private void count(int bytes) throws TooLargeException {
        count += bytes;
        if (count > MAX_BYTES) {
            throw new TooLargeException();
        }
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
