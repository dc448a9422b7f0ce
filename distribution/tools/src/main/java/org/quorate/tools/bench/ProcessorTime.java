package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * The time of all processors since the machine's start, in ticks; see proc_stat(5).
 *
 * @param stolen in which the host of a virtual machine had something else run. Threads that wake each other then wait for milliseconds.
 */
record ProcessorTime(long all, long stolen) {
    /** Of the fields; those after it are counted in others, too. */
    private static final int STEAL = 7;

    /** No time where the system does not tell it. */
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

    /** For people, to be added to a sentence; empty if nothing was. */
    String stolenSince(ProcessorTime began) {
        return stolen == began.stolen
                ? ""
                : String.format(
                        Locale.ROOT, "; CPU steal time %.1f%%", 100.0 * (stolen - began.stolen) / (all - began.all));
    }
}
