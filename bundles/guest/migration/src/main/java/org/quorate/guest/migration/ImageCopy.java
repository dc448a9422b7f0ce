package org.quorate.guest.migration;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.quorate.storage.Volume;

/** Copies the bytes of an image file or a block device that is not in use. A frame has an offset and a block; blocks of zeros are omitted. */
final class ImageCopy {
    private static final int BLOCK_BYTES = 64 << 10;
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    @FunctionalInterface
    private interface Blocks {
        /** Receives a frame, whose length is 0 for a block of zeros. */
        void accept(byte[] frame, int length, long offset) throws IOException, InterruptedException;
    }

    private ImageCopy() {}

    static void send(Volume volume, Channel channel, Progress progress) throws IOException, InterruptedException {
        try (var file = FileChannel.open(volume.path())) {
            long size = file.size();
            channel.send(Message.of("image").with("bytes", size));
            var checksum = scan(file, size, (frame, length, offset) -> {
                if (length > 0) {
                    channel.send(frame, length);
                }
                progress.sent(length, 100 * offset / size);
            });
            channel.sendEnd();
            checksum.confirm(channel);
        }
    }

    /** Fills a new volume, syncs it, and reads it back to compare it with the original. */
    static void receive(Volume volume, Channel channel) throws IOException, InterruptedException {
        long size = channel.receive().number("bytes");
        try (var file = FileChannel.open(volume.path(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (Files.isRegularFile(volume.path()) && (!volume.format().equals("raw") || file.size() != size)) {
                file.truncate(0); // The metadata of an empty qcow2 image is not zeros.
                if (size > 0) {
                    file.write(ByteBuffer.allocate(1), size - 1);
                }
            }
            if (file.size() < size) {
                throw new IOException(volume.id() + " has " + file.size() + " bytes, but the original has " + size);
            }
            for (var frame = channel.receiveFrame(); frame.length > 0; frame = channel.receiveFrame()) {
                var block = ByteBuffer.wrap(frame);
                long offset = frame.length > Long.BYTES ? block.getLong() : -1;
                if (offset < 0 || offset > size - block.remaining()) {
                    throw new IOException("received a block outside of " + volume.id());
                }
                while (block.hasRemaining()) {
                    offset += file.write(block, offset);
                }
            }
            file.force(true);
            scan(file, size, (_, _, _) -> {}).verify(channel, volume.id());
        }
    }

    private static Checksum scan(FileChannel file, long size, Blocks blocks) throws IOException, InterruptedException {
        var checksum = new Checksum();
        var frame = ByteBuffer.allocate(Long.BYTES + BLOCK_BYTES);
        for (long offset = 0; offset < size; offset += BLOCK_BYTES) {
            int length = (int) Math.min(BLOCK_BYTES, size - offset);
            frame.clear().putLong(offset).limit(Long.BYTES + length);
            while (frame.hasRemaining()) {
                if (file.read(frame, offset + frame.position() - Long.BYTES) < 0) {
                    throw new EOFException("the volume has shrunk during the copy");
                }
            }
            int used = Arrays.equals(frame.array(), Long.BYTES, frame.limit(), ZEROS, 0, length) ? 0 : frame.limit();
            checksum.add(frame.array(), used);
            blocks.accept(frame.array(), used, offset);
        }
        return checksum;
    }
}
