package org.quorate.guest.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.threads.Supervised;

/**
 * Deletes the temporary files of backups. A deletion on a dead mount blocks until the mount returns, so each has a platform thread, and the
 * caller waits only briefly. Thread safe.
 */
final class LeftoverFiles {
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** Deletes a file if it exists. */
    @FunctionalInterface
    interface Deleter {
        void delete(Path file) throws IOException;
    }

    private final Deleter deleter;
    private final Set<Path> pending = ConcurrentHashMap.newKeySet();

    LeftoverFiles(Deleter deleter) {
        this.deleter = deleter;
    }

    /** Deletes a file, or logs why it remains. The next backup to its directory replaces a file that remains. */
    void delete(Path file, Consumer<String> log) throws InterruptedException {
        if (!pending.add(file)) {
            return;
        }
        var thread = Thread.ofPlatform().daemon().name("quorate-backup-delete").start(Supervised.logged(() -> {
            try {
                deleter.delete(file);
            } catch (IOException e) {
                log.accept("cannot delete " + file + ": " + e);
            } finally {
                pending.remove(file);
            }
        }));
        if (!thread.join(WAIT)) {
            log.accept("the deletion of " + file + " continues in the background");
        }
    }

    /** Refuses a name whose deletion is still under way, because that could remove the new file. */
    void requireUnused(Path file) throws IOException {
        if (pending.contains(file)) {
            throw new IOException(file + " of an earlier backup is still being deleted; check its mount");
        }
    }
}
