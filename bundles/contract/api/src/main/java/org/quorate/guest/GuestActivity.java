package org.quorate.guest;

import java.util.Map;

/**
 * The state of a guest that has a process on this node.
 *
 * @param pid the process ID of the emulator, or of the container's init
 * @param state {@code running}, {@code paused}, or another state of the runtime, such as {@code inmigrate}; {@code unknown} if the process does not respond
 * @param counters those that the runtime can measure: {@code uptime} in seconds, {@code cputime} in nanoseconds, and {@code mem}, {@code disk},
 *     {@code netin}, {@code netout}, {@code diskread} and {@code diskwrite} in bytes
 */
public record GuestActivity(long pid, String state, Map<String, Long> counters) {
    /** Copies the counters. */
    public GuestActivity {
        counters = Map.copyOf(counters);
    }
}
