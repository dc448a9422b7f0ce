package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether all listeners are non-blocking, so that the ring thread may apply changes itself. A listener that is declared non-blocking
 * but repeatedly blocks is reclassified, because it delays the token for all nodes. Thread safe.
 */
final class BlockingDetector {
    private static final System.Logger LOG = System.getLogger(BlockingDetector.class.getName());

    /** Time allowed per call. It is 100 times the expected duration, because the thread may be preempted. */
    private static final long ALLOWANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Maximum time counted for one call, because the whole machine may have stalled. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Accumulated time above the allowance at which a listener counts as blocking. Faster calls reduce the debt. */
    private static final long MAX_DEBT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final LongSupplier nanos;

    /** The debt of each non-blocking listener, in nanoseconds. Guarded by this. */
    private final Map<Object, Long> debts = new IdentityHashMap<>();

    /** Listeners that may block, as declared or as observed. Guarded by this. */
    private final Set<Object> blocking = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The ring thread while it applies a change. */
    private volatile @Nullable Thread ring;

    /** Creates a detector without listeners. */
    BlockingDetector(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns whether all listeners may run on the ring thread. */
    synchronized boolean allNonBlocking() {
        return blocking.isEmpty();
    }

    /** Registers a listener with its declared behaviour. */
    synchronized void add(Object listener, boolean nonBlocking) {
        if (nonBlocking) {
            debts.put(listener, 0L);
        } else {
            blocking.add(listener);
        }
    }

    synchronized void remove(Object listener) {
        debts.remove(listener);
        blocking.remove(listener);
    }

    /** Marks the calling thread as the ring thread that applies a change. */
    void begin() {
        ring = Thread.currentThread();
    }

    /** Marks the end of that change. */
    void end() {
        ring = null;
    }

    /** Calls a listener on the current thread, and times the call if that is the ring thread. */
    void call(Object listener, Runnable call) {
        if (Thread.currentThread() != ring) {
            call.run();
            return;
        }
        long began = nanos.getAsLong();
        try {
            call.run();
        } finally {
            count(listener, Math.min(nanos.getAsLong() - began, MAX_NANOS));
        }
    }

    private synchronized void count(Object listener, long took) {
        var before = debts.get(listener);
        if (before == null) {
            return; // removed in the meantime
        }
        long debt = Math.max(before + took - ALLOWANCE_NANOS, 0);
        if (debt < MAX_DEBT_NANOS) {
            debts.put(listener, debt);
            return;
        }
        debts.remove(listener);
        blocking.add(listener);
        LOG.log(
                Level.WARNING,
                "clusterfs: {0} blocks the ring thread although it is registered as non-blocking. It now runs on another thread, which makes"
                        + " each change slower; report it to its author",
                listener.getClass().getName());
    }
}
