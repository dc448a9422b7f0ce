package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * The fsync latency of the work directory's disk, a lower bound for any durable write.
 *
 * @param fileSystem the type, such as {@code ext4}
 * @param millis the duration of each 4 KiB append with fsync, ascending
 */
record DiskBaseline(String fileSystem, List<Double> millis) {
    private static final int WRITES = 100;
    private static final int WRITE_BYTES = 4096;

    static DiskBaseline of(Path directory) throws StartException {
        Path file = directory.resolve("disk-floor");
        List<Double> millis = new ArrayList<>();
        try (var channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            for (int i = 0; i < WRITES; i++) {
                long beganNanos = System.nanoTime();
                channel.write(ByteBuffer.allocate(WRITE_BYTES));
                channel.force(true);
                millis.add((System.nanoTime() - beganNanos) / 1e6);
            }
            return new DiskBaseline(
                    Files.getFileStore(directory).type(),
                    millis.stream().sorted().toList());
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e) + "; choose another --dir");
        }
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s, a 4 KiB write with fsync takes p50 %.2f ms, p99 %.2f ms",
                fileSystem,
                Statistics.quantile(millis, 0.5).orElse(0),
                Statistics.quantile(millis, 0.99).orElse(0));
    }
}
