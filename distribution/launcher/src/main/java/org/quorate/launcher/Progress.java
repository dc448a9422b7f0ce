package org.quorate.launcher;

/** Distinguishes a process that is slow from one that hangs. */
interface Progress {
    /** Returns a monotonic time that omits the periods in which the process waited for a processor. */
    long runningNanos();

    /** Returns a number that grows while the process does something that it has not done before. */
    long steps();
}
