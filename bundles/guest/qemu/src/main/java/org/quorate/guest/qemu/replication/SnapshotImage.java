package org.quorate.guest.qemu.replication;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.spi.guest.DiskImage;

/**
 * A disk of a {@link LiveSnapshot}, which closes the clients.
 *
 * <p>If a request begins with blocks that the guest has overwritten and continues with others, QEMU 7.2 answers it from the guest's present
 * disk. So each read stays within one block, and a hole counts only if the scratch node has no data there.
 *
 * @param scratch empty for a read-only disk
 * @param onRead learns that the reader is making progress
 * @param explanation adds the cause to an error
 */
record SnapshotImage(
        NbdClient client, Optional<NbdClient> scratch, Runnable onRead, UnaryOperator<IOException> explanation)
        implements DiskImage {
    /** The unit in which the filter saves data. */
    private static final int BLOCK_BYTES = 64 << 10;

    @Override
    public long size() {
        return client.size();
    }

    @Override
    public byte[] read(long offset, int length) throws IOException {
        onRead.run();
        try {
            var data = new byte[length];
            for (int done = 0; done < length; ) {
                int part = (int) Math.min(length - done, BLOCK_BYTES - (offset + done) % BLOCK_BYTES);
                System.arraycopy(client.read(offset + done, part), 0, data, done, part);
                done += part;
            }
            return data;
        } catch (IOException e) {
            throw explanation.apply(e);
        }
    }

    @Override
    public long nextData(long offset) throws IOException {
        onRead.run();
        try {
            long data = client.nextData(offset);
            // In this order, because a block reaches the scratch node before the guest can discard it.
            return scratch.isPresent() ? scratch.get().nextData(offset, data) : data;
        } catch (IOException e) {
            throw explanation.apply(e);
        }
    }

    @Override
    public void write(long offset, byte[] data) throws IOException {
        throw new IOException("a snapshot is read-only");
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
