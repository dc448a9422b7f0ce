package org.quorate.guest.qemu.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import org.quorate.spi.guest.DiskImage;
import org.quorate.storage.Volume;

/** The state of a running VM's TPM, in memory. swtpm resizes its file, so the image is padded with zeros to a constant size. */
final class TpmImage implements DiskImage {
    private static final int MAX_BYTES = 4 << 20;
    private static final int ATTEMPTS = 50;
    private static final long INTERVAL_MILLIS = 10;

    private final byte[] state;
    private final long size;

    private TpmImage(byte[] state, long size) {
        this.state = state;
        this.size = Math.max(size, state.length);
    }

    /** Reads until two results are equal, because swtpm writes in place. */
    static TpmImage capture(Volume volume) throws IOException, InterruptedException {
        var previous = new byte[0];
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (var input = Files.newInputStream(volume.path())) {
                var state = input.readNBytes(MAX_BYTES);
                if (Arrays.equals(state, previous)) {
                    return new TpmImage(state, volume.bytes());
                }
                previous = state;
            }
            Thread.sleep(INTERVAL_MILLIS);
        }
        throw new IOException("the guest changes its TPM state " + volume.id() + " continuously; try again");
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public byte[] read(long offset, int length) {
        int start = (int) Math.min(offset, state.length);
        return Arrays.copyOfRange(state, start, start + length);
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
