package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.launcher.StartException;

/** Writers, or readers, on a tree of files. Each has one operation outstanding, and every operation is timed. */
interface FileLoad {
    /** What one of them does again and again. Written is by one write, as an editor of small files does. */
    enum Operation {
        /** A new file each time, which must not be there. */
        CREATE("create", Operation.SMALL_BYTES),
        /** Always the same file, one for each writer: opened with truncation, written, closed. */
        OVERWRITE("overwrite", Operation.SMALL_BYTES),
        /** The same with more content. */
        OVERWRITE_LARGE("overwrite with 128 KiB", 128 * 1024),
        /** A temporary file, which then takes the place of the file. */
        REPLACE("write temporary + rename", Operation.SMALL_BYTES),
        /** One of the files of the {@linkplain #prepare stock} after the other: opened, read, closed. */
        READ("read", Operation.SMALL_BYTES),
        /** The names of the stock. */
        LIST("list " + Operation.STOCK, Operation.SMALL_BYTES),
        /** The same, and the attributes of each. */
        LIST_ATTRIBUTES("list " + Operation.STOCK + " with lstat", Operation.SMALL_BYTES);

        /** Files that are there for readers. */
        static final int STOCK = 1000;

        static final int SMALL_BYTES = 200;

        private final String text;
        private final int bytes;

        Operation(String text, int bytes) {
            this.text = text;
            this.bytes = bytes;
        }

        String text() {
            return text;
        }

        /** The size of a file. */
        int bytes() {
            return bytes;
        }

        boolean writes() {
            return this != READ && this != LIST && this != LIST_ATTRIBUTES;
        }

        /** Makes the folder, and for readers the stock. */
        void prepare(Path folder) throws IOException {
            Files.createDirectories(folder);
            for (int number = 0; !writes() && number < STOCK; number++) {
                Files.write(ofStock(folder, number), new byte[bytes]);
            }
        }

        /** Named as {@code fsbench} expects it. */
        static Path ofStock(Path folder, int number) {
            return folder.resolve("r" + number % STOCK);
        }
    }

    /**
     * What came of it.
     *
     * @param operations of all writers together
     * @param seconds from the first to the last
     * @param p50 of the time that one took, in milliseconds
     * @param p99 likewise
     */
    record Result(long operations, double seconds, double p50, double p99) {
        double perSecond() {
            return operations / seconds;
        }
    }

    /**
     * Makes the folders and works in them.
     *
     * @param folders one for all writers, or one for each
     * @throws StartException for an operation that failed
     */
    Result run(List<Path> folders, Operation operation, int writers, Duration time)
            throws StartException, InterruptedException;
}
