package org.quorate.clusterfs.fuse;

import java.time.Duration;

/**
 * What shapes a mount.
 *
 * @param uid owner of everything
 * @param gid group of everything
 * @param readers threads that take requests
 * @param poll how long a single reader polls after a request
 * @param cacheSeconds how long the kernel may believe names and attributes; what changes meanwhile it is told
 * @param treeWait how long callers wait while there is no tree
 * @param interruptGrace interval at which a caller that received a signal is checked for being terminated
 */
record Settings(
        int uid, int gid, int readers, Duration poll, int cacheSeconds, Duration treeWait, Duration interruptGrace) {
    private static final int MAX_AUTOMATIC_READERS = 4;
    private static final int CACHE_SECONDS = 1;
    private static final Duration INTERRUPT_GRACE = Duration.ofSeconds(1);

    /** Returns the configured settings. 0 readers means one per processor, at most 4. */
    static Settings of(int gid, int readers, Duration poll, Duration treeWait) {
        int threads =
                readers > 0 ? readers : Math.min(Runtime.getRuntime().availableProcessors(), MAX_AUTOMATIC_READERS);
        return new Settings(0, gid, threads, poll, CACHE_SECONDS, treeWait, INTERRUPT_GRACE);
    }
}
