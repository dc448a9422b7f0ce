package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Generates load with threads of this process. Each thread performs at least one operation. */
final class FileThreads implements FileLoad {
    @Override
    public Result run(List<Path> directories, Operation operation, int writers, Duration time)
            throws StartException, InterruptedException {
        try (var executor = Executors.newFixedThreadPool(writers)) {
            for (Path directory : directories) {
                operation.prepare(directory);
            }
            long beganNanos = System.nanoTime();
            long endNanos = beganNanos + time.toNanos();
            List<Future<long[]>> futures = new ArrayList<>();
            for (int writer = 0; writer < writers; writer++) {
                int number = writer;
                Path directory = directories.get(writer % directories.size());
                futures.add(executor.submit(() -> repeat(directory, operation, number, endNanos)));
            }
            List<Double> millis = new ArrayList<>();
            for (Future<long[]> future : futures) {
                Arrays.stream(future.get()).forEach(nanos -> millis.add(nanos / 1e6));
            }
            return new Result(
                    millis.size(),
                    (System.nanoTime() - beganNanos) / 1e9,
                    Statistics.quantile(millis, 0.5).orElseThrow(),
                    Statistics.quantile(millis, 0.99).orElseThrow());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failed) {
                throw StartException.environment(
                        operation.text() + " in " + directories + ": " + IoErrors.describe(failed));
            }
            throw new IllegalStateException(e.getCause());
        } catch (IOException e) {
            throw StartException.environment(directories + ": " + IoErrors.describe(e));
        }
    }

    private static long[] repeat(Path directory, Operation operation, int writer, long endNanos) throws IOException {
        long[] nanos = new long[1024];
        int count = 0;
        long now = System.nanoTime();
        do {
            once(directory, operation, writer, count);
            long after = System.nanoTime();
            if (count == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * count);
            }
            nanos[count++] = after - now;
            now = after;
        } while (now - endNanos < 0);
        return Arrays.copyOf(nanos, count);
    }

    private static void once(Path directory, Operation operation, int writer, int turn) throws IOException {
        Path file = directory.resolve(operation.name().toLowerCase(Locale.ROOT) + writer);
        switch (operation) {
            case CREATE ->
                write(
                        file.resolveSibling(file.getFileName() + "." + turn),
                        operation.bytes(),
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.WRITE);
            case OVERWRITE, OVERWRITE_LARGE -> overwrite(file, operation.bytes());
            case REPLACE -> {
                Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
                overwrite(temporary, operation.bytes());
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            }
            case UPDATE -> Update.perform(directory, "update" + writer, turn);
            case READ -> Files.readAllBytes(Operation.preparedFile(directory, turn));
            case LIST -> list(directory, false);
            case LIST_ATTRIBUTES -> list(directory, true);
        }
    }

    private static void list(Path directory, boolean attributes) throws IOException {
        try (var files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (attributes) {
                    Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS);
                }
            }
        }
    }

    private static void overwrite(Path file, int bytes) throws IOException {
        write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
    }

    private static void write(Path file, int bytes, OpenOption... options) throws IOException {
        try (var channel = FileChannel.open(file, options)) {
            channel.write(ByteBuffer.allocate(bytes));
        }
    }
}
