package org.quorate.netcheck;

/**
 * Defines the traffic that each node sends to every other node on each link. Every check starts with 100 packets per
 * second for 2 seconds.
 *
 * @param count number of packets in the rate test
 * @param intervalMicros interval between packets of the rate test, in microseconds
 * @param longCount number of packets in the long test, each accompanied by a multicast packet; 0 skips the test
 * @param longIntervalMillis interval between packets of the long test, in milliseconds
 * @param needsMulticast whether the cluster requires multicast, as transport {@code udp} does
 */
public record CheckPlan(int count, int intervalMicros, int longCount, int longIntervalMillis, boolean needsMulticast) {
    /** Maximum number of packets in the rate test: 100 seconds at the default rate. */
    public static final int MOST_COUNT = 100_000;

    /** Minimum interval of the rate test: 1000 packets per second, so that a check does not flood the network. */
    public static final int LEAST_INTERVAL_MICROS = 1000;

    /** Maximum interval of the rate test: 10 seconds. */
    public static final int MOST_INTERVAL_MICROS = 10_000_000;

    /** Maximum number of packets in the long test: one hour at the default rate. */
    public static final int MOST_LONG_COUNT = 3600;

    /** Minimum interval of the long test, equal to the interval during the first 2 seconds. */
    public static final int LEAST_LONG_INTERVAL_MILLIS = 10;

    /** Maximum interval of the long test: 10 seconds. */
    public static final int MOST_LONG_INTERVAL_MILLIS = 10_000;

    /** The default plan, equivalent to {@code omping -c 10000 -i 0.001}. */
    public static final CheckPlan USUAL = new CheckPlan(10_000, 1000, 0, 1000, false);

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public CheckPlan {
        within("packets in the rate test", count, 1, MOST_COUNT);
        within("microseconds between packets", intervalMicros, LEAST_INTERVAL_MICROS, MOST_INTERVAL_MICROS);
        within("packets in the long test", longCount, 0, MOST_LONG_COUNT);
        within(
                "milliseconds between packets of the long test",
                longIntervalMillis,
                LEAST_LONG_INTERVAL_MILLIS,
                MOST_LONG_INTERVAL_MILLIS);
    }

    private static void within(String what, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(
                    what + ": found " + value + ", must be a number from " + least + " to " + most);
        }
    }

    /**
     * Returns this plan with a long test of one packet per second for 10 minutes, like {@code omping -c 600 -i 1}. The
     * test outlasts the multicast group timeout of switches.
     */
    public CheckPlan lengthy() {
        return new CheckPlan(count, intervalMicros, 600, longIntervalMillis, needsMulticast);
    }

    /** Returns this plan for a cluster that requires multicast. */
    public CheckPlan withMulticast() {
        return new CheckPlan(count, intervalMicros, longCount, longIntervalMillis, true);
    }

    /** Returns the time from the first packet to the last, in nanoseconds. */
    public long durationNanos() {
        return 2_000_000_000L + count * 1000L * intervalMicros + longCount * 1_000_000L * longIntervalMillis;
    }
}
