package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.launcher.StartException;

/** A file system load generator. Each client has one operation outstanding, and every operation is timed. */
interface FileLoad {
    /** The operation that each client repeats. File content is written with a single call. */
    enum Operation {
        /** Creates a new file exclusively. */
        CREATE("create", Operation.SMALL_BYTES),
        /** Opens the client's own file with truncation, writes it and closes it. */
        OVERWRITE("overwrite", Operation.SMALL_BYTES),
        /** Like {@link #OVERWRITE}, with a larger file. */
        OVERWRITE_LARGE("overwrite with 128 KiB", 128 * 1024),
        /** Writes a temporary file and renames it over the target. */
        REPLACE("write temporary + rename", Operation.SMALL_BYTES),
        /** Performs an {@link Update} of the client's own file. The directory must be the mount point. */
        UPDATE("update", Update.BYTES),
        /** Opens, reads and closes each {@linkplain #prepare prepared} file in turn. */
        READ("read", Operation.SMALL_BYTES),
        /** Lists the prepared files. */
        LIST("list " + Operation.PREPARED_FILES, Operation.SMALL_BYTES),
        /** Lists the prepared files and reads their attributes. */
        LIST_ATTRIBUTES("list " + Operation.PREPARED_FILES + " with lstat", Operation.SMALL_BYTES);

        /** The number of files prepared for readers. */
        static final int PREPARED_FILES = 1000;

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

        /** Returns the file size. */
        int bytes() {
            return bytes;
        }

        boolean writes() {
            return this != READ && this != LIST && this != LIST_ATTRIBUTES;
        }

        /** Creates the directory, the files for readers, and the directory of the locks for updates. */
        void prepare(Path directory) throws IOException {
            if (this == UPDATE) {
                Update.prepare(directory);
                return;
            }
            Files.createDirectories(directory);
            for (int number = 0; !writes() && number < PREPARED_FILES; number++) {
                Files.write(preparedFile(directory, number), new byte[bytes]);
            }
        }

        /** Returns a prepared file, with the name that {@code fsbench} expects. */
        static Path preparedFile(Path directory, int number) {
            return directory.resolve("r" + number % PREPARED_FILES);
        }
    }

    /**
     * The result of one measurement.
     *
     * @param operations the total over all clients
     * @param seconds the elapsed time
     * @param p50 the median latency in milliseconds
     * @param p99 the 99th percentile in milliseconds
     */
    record Result(long operations, double seconds, double p50, double p99) {
        double perSecond() {
            return operations / seconds;
        }
    }

    /**
     * Creates the directories and runs the load in them.
     *
     * @param directories the directories over which the clients are spread evenly
     * @throws StartException if an operation fails
     */
    Result run(List<Path> directories, Operation operation, int writers, Duration time)
            throws StartException, InterruptedException;
}
