package org.quorate.guest.qemu.migration;

/** Detects a mirror that keeps copying without catching up with the guest's writes. */
final class Backlog {
    /** Five minutes of reports. */
    static final int MAX_REPORTS = 150;

    private long copied;
    private long lowest = Long.MAX_VALUE;
    private int reports;

    /** Records a job's progress in bytes, and returns whether it may still catch up. A report without any progress does not count. */
    boolean shrinks(long offset, long length) {
        if (offset > copied) {
            copied = offset;
            reports = length - offset < lowest ? 0 : reports + 1;
            lowest = Math.min(lowest, length - offset);
        }
        return reports < MAX_REPORTS;
    }
}
