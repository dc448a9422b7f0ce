package org.quorate.clusterfs.fuse.kernel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Inspects the threads that wait for a reply of the mount. Thread safe. */
public final class Callers {
    private static final String PENDING = "SigPnd:";
    /** In the mask of pending signals. The kernel adds SIGKILL to every thread of a process that any signal terminates. */
    private static final int SIGKILL_BIT = 1 << 8;

    private Callers() {}

    /** Returns whether a signal is terminating the thread; false if the thread is not visible from this process. */
    public static boolean isDying(int thread) {
        try {
            return Files.readAllLines(Path.of("/proc/" + thread + "/status"), ISO_8859_1).stream()
                    .filter(line -> line.startsWith(PENDING))
                    .anyMatch(line -> (Integer.parseInt(line.substring(line.length() - 4), 16) & SIGKILL_BIT) != 0);
        } catch (IOException _) {
            return false;
        }
    }
}
