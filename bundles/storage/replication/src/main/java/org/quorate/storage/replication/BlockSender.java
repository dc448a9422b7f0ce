package org.quorate.storage.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.quorate.spi.guest.DiskImage;

/** Sends the blocks that a replica lacks, within a rate limit. */
final class BlockSender {
    private static final int WINDOW_BLOCKS = Wire.WINDOW_BYTES / Block.BYTES;

    private final Wire wire;
    private final double bytesPerSecond;
    private long bytes;
    private long due = System.nanoTime();

    /** A rate of 0 means no limit. */
    BlockSender(Wire wire, double bytesPerSecond) {
        this.wire = wire;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Returns the data sent so far, without blocks of zeros. */
    long bytes() {
        return bytes;
    }

    /**
     * Sends one disk.
     *
     * @param changes if empty, the digests of all blocks are compared
     * @param scratch where the snapshot grows. The run ends before that is full
     */
    void send(String volume, DiskImage image, Optional<BitSet> changes, Optional<Path> scratch)
            throws IOException, InterruptedException {
        int unchecked = 0;
        long offset = 0;
        while (offset < image.size()) {
            long length = Wire.WINDOW_BYTES;
            if (changes.isPresent()) {
                int first = changes.get().nextSetBit(Math.toIntExact(offset / Block.BYTES));
                if (first < 0) {
                    return;
                }
                offset = (long) first * Block.BYTES;
                length = Math.min(length, (long) (changes.get().nextClearBit(first) - first) * Block.BYTES);
            }
            int size = (int) Math.min(length, image.size() - offset);
            List<Block> blocks = changes.isPresent()
                    ? Block.split(volume, offset, image.read(offset, size))
                    : differing(volume, image, offset, size);
            for (var block : blocks) {
                wire.out.writeByte(Wire.BLOCK);
                throttle(block.write(wire.out));
            }
            unchecked += blocks.size();
            if (unchecked >= WINDOW_BLOCKS) {
                unchecked = 0;
                wire.out.writeByte(Wire.CHECK);
                wire.awaitReply();
            }
            if (scratch.isPresent() && (unchecked == 0 || changes.isEmpty())) {
                VolumeFiles.requireSpace(scratch.get());
            }
            offset += length;
        }
    }

    private List<Block> differing(String volume, DiskImage image, long offset, int length) throws IOException {
        wire.out.writeByte(Wire.DIGESTS);
        wire.out.writeUTF(volume);
        wire.out.writeLong(offset);
        wire.out.writeInt(length);
        wire.out.flush(); // Both nodes read at the same time.
        var blocks = Block.split(volume, offset, image.read(offset, length));
        var digests = blocks.stream().map(Block::digest).toList();
        wire.awaitReply();
        var differing = new ArrayList<Block>();
        for (int index = 0; index < blocks.size(); index++) {
            if (!wire.in.readUTF().equals(digests.get(index))) {
                differing.add(blocks.get(index));
            }
        }
        return differing;
    }

    private void throttle(int sent) throws IOException, InterruptedException {
        bytes += sent;
        if (bytesPerSecond > 0 && sent > 0) {
            // A pause earns at most a tenth of a second of credit.
            long credit = Math.min(System.nanoTime() - due, TimeUnit.MILLISECONDS.toNanos(100));
            due = System.nanoTime() - credit + (long) (1e9 * sent / bytesPerSecond);
            wire.out.flush();
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
    }
}
