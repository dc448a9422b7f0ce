package org.quorate.clusterfs.service;

import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A lock for {@code try}, which the thread that has it may take once more. */
final class Guard {
    private final ReentrantLock lock = new ReentrantLock();
    private final Held held = lock::unlock;

    /** Until it is closed, nobody else has it. */
    interface Held extends AutoCloseable {
        @Override
        void close();
    }

    Held enter() {
        lock.lock();
        return held;
    }

    /** Answers null at once if anybody has it, also this thread: it is in the midst of something then. */
    @Nullable
    Held tryEnter() {
        return !lock.isHeldByCurrentThread() && lock.tryLock() ? held : null;
    }
}
