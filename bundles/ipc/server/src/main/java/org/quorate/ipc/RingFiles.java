package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The two files of a ring. The client can change and truncate them, so all access goes through system calls. Used by one thread. */
final class RingFiles implements AutoCloseable {
    /** Each message is preceded by its length and its state. */
    static final int PREFIX_BYTES = 8;

    static final int READY = 0xA1A1A1A1;

    /** The size of the data file, which the client computes in the same way. */
    static final int BYTES =
            Math.ceilDiv(Messages.MAX_BYTES + 13, IpcCall.GETPAGESIZE.call()) * IpcCall.GETPAGESIZE.call();

    private static final int HEADER_BYTES = 8252;
    private static final int WORDS_OFFSET = 8;
    private static final int HEADER_PATH_OFFSET = 12;
    private static final int DATA_PATH_OFFSET = 4108;
    private static final int USERS_OFFSET = 8204;
    private static final int SEMAPHORE_OFFSET = 8208;
    private static final int FLOW_CONTROL_OFFSET = 8240;

    /** The two positions in the header, in their order. */
    enum End {
        WRITE,
        READ
    }

    private final FileChannel header;
    private final FileChannel data;
    private final long address;
    private final ByteBuffer positions;

    /** Initializes two empty files. The mapping lasts as long as the arena. */
    RingFiles(Path headerFile, Path dataFile, Arena arena) throws IOException {
        positions = arena.allocate(JAVA_LONG).asByteBuffer().order(ByteOrder.nativeOrder());
        header = open(headerFile);
        try {
            var initial = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.nativeOrder());
            initial.putInt(WORDS_OFFSET, BYTES / Integer.BYTES)
                    .put(HEADER_PATH_OFFSET, headerFile.toString().getBytes(UTF_8))
                    .put(DATA_PATH_OFFSET, dataFile.toString().getBytes(UTF_8))
                    .putInt(USERS_OFFSET, 1)
                    .put(SEMAPHORE_OFFSET, SharedWords.semaphore(arena).toArray(JAVA_BYTE));
            writeFully(header, initial, 0);
            address = header.map(FileChannel.MapMode.READ_WRITE, 0, HEADER_BYTES, arena)
                    .address();
            data = open(dataFile);
        } catch (IOException e) {
            header.close();
            throw e;
        }
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Returns the bytes that a message of this length occupies. */
    static int occupied(int length) {
        return PREFIX_BYTES + ((length + 3) & ~3);
    }

    /** Returns the position that the client maintains, in bytes. */
    int position(End end) throws IOException {
        readFully(header, positions.clear(), 0); // the kernel copies eight aligned bytes at once
        int words = positions.getInt(end.ordinal() * Integer.BYTES);
        if (words < 0 || words >= BYTES / Integer.BYTES) {
            throw new IOException("it has set a position outside a ring");
        }
        return words * Integer.BYTES;
    }

    /** Advances the position that the server maintains, and returns it. The client only sees positions on the way. */
    int advance(End end, int from, int bytes) throws IOException {
        long word = address + (long) end.ordinal() * Integer.BYTES;
        int to = (from + bytes) % BYTES;
        if (to < from) {
            SharedWords.set(word, 0);
        }
        SharedWords.add(word, (to < from ? to : bytes) / Integer.BYTES);
        return to;
    }

    /** Changes the semaphore, which counts the unread messages. */
    void countUnread(int change) throws IOException {
        SharedWords.add(address + SEMAPHORE_OFFSET, change);
    }

    void flowControl(int value) throws IOException {
        SharedWords.set(address + FLOW_CONTROL_OFFSET, value);
    }

    /** Fills the rest of a buffer. */
    void read(ByteBuffer target, int position) throws IOException {
        int first = Math.min(target.remaining(), BYTES - position);
        readFully(data, target.slice(target.position(), first), position);
        readFully(data, target.position(target.position() + first), 0);
    }

    /** Writes the rest of a buffer. */
    void write(ByteBuffer source, int position) throws IOException {
        int first = Math.min(source.remaining(), BYTES - position);
        writeFully(data, source.slice(source.position(), first), position);
        writeFully(data, source.position(source.position() + first), 0);
    }

    private static void readFully(FileChannel file, ByteBuffer target, long position) throws IOException {
        int wanted = target.remaining();
        if (wanted > 0 && file.read(target, position) != wanted) {
            throw new IOException("it has truncated a ring");
        }
    }

    private static void writeFully(FileChannel file, ByteBuffer source, long position) throws IOException {
        for (long at = position; source.hasRemaining(); ) {
            at += file.write(source, at);
        }
    }

    @Override
    public void close() throws IOException {
        try (header) {
            data.close();
        }
    }
}
