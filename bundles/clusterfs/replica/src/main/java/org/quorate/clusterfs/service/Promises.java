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
 * Who hears of changes and has promised to be prompt, and whether he is. Who is not is taken for one who has promised nothing: he holds up
 * the ring, and with it all nodes. Thread safe.
 */
final class Promises {
    private static final System.Logger LOG = System.getLogger(Promises.class.getName());

    /** That a call may take. It is a hundred times of what is promised, as a thread can have to wait for a processor. */
    private static final long USUAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Of one call no more is counted: the machine may have stood still. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Beyond the usual, less what calls since then have saved. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final LongSupplier nanos;

    /** Who has promised it, and how much of the ring's time he owes. Guarded by this, as is the next. */
    private final Map<Object, Long> debts = new IdentityHashMap<>();

    /** Those that have promised nothing, or in vain. */
    private final Set<Object> slow = Collections.newSetFromMap(new IdentityHashMap<>());

    /** While it makes a change. */
    private volatile @Nullable Thread ring;

    /** Nobody has promised anything yet. */
    Promises(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Whether nobody has to be kept from the ring thread. */
    synchronized boolean areKept() {
        return slow.isEmpty();
    }

    /** Somebody who hears of changes comes, with or without a promise. */
    synchronized void add(Object listener, boolean promised) {
        if (promised) {
            debts.put(listener, 0L);
        } else {
            slow.add(listener);
        }
    }

    synchronized void forget(Object listener) {
        debts.remove(listener);
        slow.remove(listener);
    }

    /** This is the ring thread, and makes a change. */
    void begin() {
        ring = Thread.currentThread();
    }

    /** It has made the change. */
    void end() {
        ring = null;
    }

    /** Calls somebody, on whatever thread this is. */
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
            return; // he has just gone
        }
        long debt = Math.max(before + took - USUAL_NANOS, 0);
        if (debt < PATIENCE_NANOS) {
            debts.put(listener, debt);
            return;
        }
        debts.remove(listener);
        slow.add(listener);
        LOG.log(
                Level.WARNING,
                "clusterfs: {0} blocks the ring thread although it is registered as non-blocking. It now runs on another thread, which makes"
                        + " each change slower; report it to its author",
                listener.getClass().getName());
    }
}
