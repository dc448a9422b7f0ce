package org.quorate.simulator.ha;

/** How many milliseconds an operation takes: a range in the {@link RingWorld}, and a fixed time in the {@link IdealWorld}. */
enum Delay {
    BOOT(2000, 8000, 0),
    START_OR_STOP(20, 3000, 1000),
    REFUSAL(10, 10, 1000),
    MONITOR(20, 200, 0),
    MOVE(50, 8000, 5000),
    RECOVERY(50, 1000, 1000),
    FENCE_REQUEST(100, 100, 0),
    FENCE_DEVICE(100, 1500, 0);

    final long min;
    final long max;
    final long ideal;

    Delay(long min, long max, long ideal) {
        this.min = min;
        this.max = max;
        this.ideal = ideal;
    }
}
