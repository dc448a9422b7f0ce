package org.quorate.clusterfs.fuse;

import java.util.function.BooleanSupplier;

/**
 * Tells whether more than one reader is of use: while several callers read at once. Otherwise one is faster than several, since the kernel wakes
 * those that sleep in turn, also while another is awake. Changes are made one after the other anyway. Thread safe.
 */
final class Crowd {
    /** Requests after which it is decided anew; a millisecond or less where it matters. */
    static final int WINDOW = 128;

    /** So often the caller must be another one than before. */
    private static final int TURNS = WINDOW / 4;

    /** Changes that may be among them. */
    private static final int CHANGES = WINDOW / 16;

    private volatile boolean there;
    private int requests;
    private int turns;
    private int changes;
    private int lastCaller;

    boolean isThere() {
        return there;
    }

    /**
     * A request has come.
     *
     * @param caller its thread; 0 if the kernel asks by itself
     * @param change whether it asks for one
     */
    synchronized void count(int caller, boolean change) {
        if (caller != 0 && caller != lastCaller) {
            lastCaller = caller;
            turns++;
        }
        changes += change ? 1 : 0;
        if (++requests < WINDOW) {
            return;
        }
        boolean before = there;
        there = turns >= TURNS && changes <= CHANGES;
        requests = 0;
        turns = 0;
        changes = 0;
        if (there && !before) {
            notifyAll();
        }
    }

    /** Returns when it is there, or when the caller is {@linkplain #wake() woken} and finds that it is to stop. */
    void await(BooleanSupplier stopped) throws InterruptedException {
        if (there) {
            return;
        }
        synchronized (this) {
            while (!there && !stopped.getAsBoolean()) {
                wait();
            }
        }
    }

    synchronized void wake() {
        notifyAll();
    }
}
