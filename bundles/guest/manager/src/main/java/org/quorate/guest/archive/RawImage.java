package org.quorate.guest.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.quorate.spi.guest.DiskImage;

/** A raw file or block device. A node with only containers has no QEMU to open it. */
record RawImage(FileChannel channel, long size) implements DiskImage {
    @Override
    public byte[] read(long offset, int length) throws IOException {
        var buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, offset + buffer.position()) < 0) {
                throw new IOException("the volume has shrunk while it was read");
            }
        }
        return buffer.array();
    }

    @Override
    public void write(long offset, byte[] data) throws IOException {
        var buffer = ByteBuffer.wrap(data);
        while (buffer.hasRemaining()) {
            channel.write(buffer, offset + buffer.position());
        }
    }

    @Override
    public void flush() throws IOException {
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
