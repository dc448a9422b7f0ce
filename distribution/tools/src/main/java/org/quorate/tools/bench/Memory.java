package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.launcher.StartException;

/**
 * The resident memory of a process, in megabytes (10^6 bytes).
 *
 * @param now the current value
 * @param peak the kernel's high-water mark
 */
record Memory(double now, double peak) {
    private static final double KIB_IN_MEGABYTES = 1024 / 1e6;

    static Memory of(Process process) throws StartException {
        try {
            return parse(Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")));
        } catch (IOException e) {
            throw StartException.environment("cannot read the memory usage of process " + process.pid()
                    + ", which may have exited: " + e.getMessage());
        }
    }

    Memory plus(Memory other) {
        return new Memory(now + other.now, peak + other.peak);
    }

    static Memory parse(List<String> status) throws StartException {
        return new Memory(megabytes(status, "VmRSS:"), megabytes(status, "VmHWM:"));
    }

    private static double megabytes(List<String> status, String key) throws StartException {
        for (String line : status) {
            String[] fields = line.split("\\s+");
            if (fields[0].equals(key) && fields.length > 1) {
                return Long.parseLong(fields[1]) * KIB_IN_MEGABYTES;
            }
        }
        throw StartException.environment("/proc/PID/status has no field " + key + " the benchmark requires Linux");
    }
}
