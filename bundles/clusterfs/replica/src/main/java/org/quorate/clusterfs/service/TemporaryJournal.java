package org.quorate.clusterfs.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.TemporaryFiles;
import org.quorate.threads.Supervised;

/**
 * Keeps the journal of {@link TemporaryFiles} in {@code state/tree-unstored}: the number of records (4 bytes), then the hash of a path
 * (4 bytes) and a version (8 bytes) for each, little endian. The file is overwritten in place without an fsync, on a thread of its own,
 * so that a stalled disk delays only the writers of this node.
 */
final class TemporaryJournal implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(TemporaryJournal.class.getName());

    private static final int RECORD_BYTES = Integer.BYTES + Long.BYTES;

    private final Path path;
    private final ExecutorService thread = Supervised.executor(
            Thread.ofPlatform().name("quorate-clusterfs-journal").daemon().factory());

    /** Confined to the thread. */
    private @Nullable FileChannel file;

    TemporaryJournal(Path stateDirectory) {
        path = stateDirectory.resolve("tree-unstored");
    }

    /** Returns the journal of the previous process. After a power failure, it can be outdated or incomplete. */
    Map<Integer, Long> load() {
        var records = new HashMap<Integer, Long>();
        try {
            var bytes = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.LITTLE_ENDIAN);
            int count = bytes.remaining() < Integer.BYTES ? 0 : bytes.getInt();
            for (int i = 0; i < count && bytes.remaining() >= RECORD_BYTES; i++) {
                records.put(bytes.getInt(), bytes.getLong());
            }
        } catch (NoSuchFileException _) {
            // This node has never written a temporary file.
        } catch (IOException e) {
            LOG.log(Level.WARNING, "clusterfs: {0} cannot be read ({1}); check the file''s permissions", path, e);
        }
        return records;
    }

    /** Writes the current records. The future fails with the cause if that is not possible. */
    CompletableFuture<Void> write(Supplier<Map<Integer, Long>> records) {
        var written = new CompletableFuture<Void>();
        try {
            thread.execute(() -> {
                try {
                    overwrite(records.get());
                    written.complete(null);
                } catch (IOException e) {
                    written.completeExceptionally(
                            new IOException(path + " cannot be written (" + e + "); check the disk", e));
                }
            });
        } catch (RejectedExecutionException e) {
            written.completeExceptionally(new IOException("the service is stopping", e));
        }
        return written;
    }

    private void overwrite(Map<Integer, Long> records) throws IOException {
        var bytes = ByteBuffer.allocate(Integer.BYTES + records.size() * RECORD_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(records.size());
        records.forEach((key, version) -> bytes.putInt(key).putLong(version));
        if (file == null) {
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        for (bytes.flip(); bytes.hasRemaining(); ) {
            file.write(bytes, bytes.position());
        }
    }

    /** Completes the pending writes. */
    @Override
    public void close() {
        thread.close();
        try (var _ = file) {
            file = null;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the journal of temporary files could not be closed", e);
        }
    }
}
