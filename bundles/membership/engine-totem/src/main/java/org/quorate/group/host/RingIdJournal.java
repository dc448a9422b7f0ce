package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.quorate.support.DurableFiles;
import org.quorate.threads.Supervised;

/**
 * Stores an upper bound of the ring sequence numbers that this node has used: 8 bytes, little endian, in {@code ringid_N}, as corosync
 * does. Without it, a node that restarts could form a ring with the id of an earlier one.
 *
 * <p>While the node runs, the bound is reserved ahead on a thread of its own. Closing lowers it to the last number that was used.
 */
final class RingIdJournal implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RingIdJournal.class.getName());

    /** A ring each microsecond for eight years. With a number far from those of the others no ring would be found. */
    private static final long MAX_SEQUENCE = 1L << 48;

    private final FileChannel file;
    private final Path path;
    private final ExecutorService writer = Supervised.executor(
            Thread.ofPlatform().name("quorate-ring-id").daemon().factory());
    private final AtomicLong requested = new AtomicLong();

    /** Guards the file. The lock of this object guards the two numbers, and is never held while the disk works. */
    private final Object disk = new Object();

    private long stored;
    private long used;

    RingIdJournal(Path state, int nodeId) throws IOException {
        path = DurableFiles.createDirectories(state).resolve("ringid_" + Integer.toUnsignedString(nodeId));
        boolean existed = Files.exists(path);
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (!existed) {
            DurableFiles.sync(state);
        }
    }

    /** Returns the stored number; 0 if the file is empty or corrupt. */
    long read() throws IOException {
        var bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        int length = file.read(bytes, 0);
        long sequence = length == Long.BYTES ? bytes.getLong(0) : -1;
        if (length > 0 && (sequence < 0 || sequence > MAX_SEQUENCE)) {
            LOG.log(
                    Level.WARNING,
                    "ring: {0} is corrupt and is ignored; the ring sequence number is recovered from the other nodes",
                    path);
        }
        return sequence >= 0 && sequence <= MAX_SEQUENCE ? sequence : 0;
    }

    /** Records that a number is about to be used. Waits for the disk only if the number is not reserved. */
    void use(long sequence) throws IOException {
        synchronized (this) {
            used = Math.max(used, sequence);
            if (sequence <= stored) {
                return;
            }
        }
        write(sequence);
    }

    /** Raises the bound in the background. One of the consumers is then called on the journal's thread. */
    void reserve(long sequence, LongConsumer onStored, Consumer<IOException> onFailure) {
        requested.accumulateAndGet(sequence, Math::max);
        writer.execute(() -> {
            long latest = requested.get();
            try {
                write(latest);
                onStored.accept(latest);
            } catch (IOException e) {
                onFailure.accept(e);
            }
        });
    }

    /** Raises the bound, and waits until it is on disk. */
    void write(long sequence) throws IOException {
        synchronized (disk) {
            if (sequence > stored()) {
                put(sequence);
                file.force(false);
                synchronized (this) {
                    stored = sequence;
                }
            }
        }
    }

    private synchronized long stored() {
        return stored;
    }

    private void put(long sequence) throws IOException {
        var bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        file.write(bytes.putLong(sequence).flip(), 0);
    }

    /** Lowers the bound without an fsync, because the higher one is valid too. */
    @Override
    public void close() throws IOException {
        writer.close();
        synchronized (disk) {
            try (file) {
                long last = releaseUnused();
                if (last > 0) {
                    put(last);
                }
            }
        }
    }

    private synchronized long releaseUnused() {
        long last = used < stored ? used : 0;
        stored = 0;
        return last;
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
