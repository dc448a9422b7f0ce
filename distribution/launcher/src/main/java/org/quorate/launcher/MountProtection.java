package org.quorate.launcher;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.fuse.kernel.MountGuard;

/** Holds the {@link MountGuard} until the node's process exits, across bundle updates and restarts of the framework. Thread safe. */
final class MountProtection implements AutoCloseable {
    private static final Duration RETRY = Duration.ofMillis(500);

    private @Nullable MountGuard guard;
    private boolean started;
    private boolean closed;
    private boolean held;

    /** Protects the directory now, or as soon as it becomes usable. Does nothing on later calls, or if this user cannot mount. */
    synchronized void start(Path directory) {
        if (started || !Mounts.possible()) {
            return;
        }
        started = true;
        if (!attempt(directory)) {
            Thread.ofVirtual().name("mount-protection").start(() -> retry(directory));
        }
    }

    /** Notes that the launcher holds the mount, which may therefore have no server. */
    synchronized void setHeld() {
        held = true;
    }

    private void retry(Path directory) {
        try {
            do {
                Thread.sleep(RETRY);
            } while (!attempt(directory));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if another attempt is needed. */
    private synchronized boolean attempt(Path directory) {
        if (started && !closed && guard == null) {
            guard = MountGuard.protect(directory, held).orElse(null);
        }
        return !started || closed || guard != null;
    }

    @Override
    public synchronized void close() {
        closed = true;
        suspend();
    }

    /** Ends the protection until the next {@link #start}. */
    synchronized void suspend() {
        started = false;
        if (guard != null) {
            guard.close();
            guard = null;
        }
    }
}
