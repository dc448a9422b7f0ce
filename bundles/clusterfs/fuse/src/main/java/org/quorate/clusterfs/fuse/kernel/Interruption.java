package org.quorate.clusterfs.fuse.kernel;

import java.util.OptionalLong;

/**
 * Ends the wait of a platform thread in {@link FuseDevice#read} while the connection stays. Only a signal does that; to wait for a second
 * descriptor beside the device would cost each request one call more. Thread safe.
 */
public final class Interruption {
    /** A real-time signal; the C library uses the lowest of 32 to 64, the JDK the third highest. */
    private static final int SIGNAL = 57;

    private OptionalLong thread = OptionalLong.empty();

    /** Runs the task, whose reads may end with EINTR meanwhile. */
    public void during(Runnable task) {
        aimAt(OptionalLong.of(MountCalls.thread()));
        try {
            task.run();
        } finally {
            aimAt(OptionalLong.empty());
        }
    }

    /** Is lost on a thread that is only about to wait: to be repeated until it has had its effect. */
    public synchronized void interrupt() {
        thread.ifPresent(living -> MountCalls.interrupt(living, SIGNAL));
    }

    private synchronized void aimAt(OptionalLong next) {
        thread = next;
    }
}
