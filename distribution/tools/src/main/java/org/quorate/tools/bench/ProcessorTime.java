package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * The time of all processors since boot, in ticks; see proc_stat(5).
 *
 * @param stolen the time taken by the hypervisor, which delays thread wake-ups by milliseconds
 */
record ProcessorTime(long all, long stolen) {
    /** The index of the last field to sum; later fields are included in earlier ones. */
    private static final int STEAL = 7;

    /** Reads the current values; zero if they are unavailable. */
    static ProcessorTime now() {
        try {
            return of(Files.readAllLines(Path.of("/proc/stat")).getFirst());
        } catch (IOException _) {
            return new ProcessorTime(0, 0);
        }
    }

    static ProcessorTime of(String line) {
        long[] ticks = Arrays.stream(line.split(" +"))
                .skip(1)
                .limit(STEAL + 1)
                .mapToLong(Long::parseLong)
                .toArray();
        return new ProcessorTime(Arrays.stream(ticks).sum(), ticks[STEAL]);
    }

    /** Returns a suffix for the report; empty if no time was stolen. */
    String stolenSince(ProcessorTime began) {
        return stolen == began.stolen
                ? ""
                : String.format(
                        Locale.ROOT, "; CPU steal time %.1f%%", 100.0 * (stolen - began.stolen) / (all - began.all));
    }
}
