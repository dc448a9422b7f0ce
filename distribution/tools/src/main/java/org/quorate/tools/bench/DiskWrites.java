package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Reads how many bytes a process has written to disks; see proc_pid_io(5). */
final class DiskWrites {
    private DiskWrites() {}

    /** Returns the bytes since the start of the process, except those that were deleted before their writeback. */
    static long of(Process process) throws StartException {
        Path file = Path.of("/proc", Long.toString(process.pid()), "io");
        try {
            return parse(Files.readAllLines(file));
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e)
                    + "; the process has exited, or the kernel lacks I/O accounting");
        }
    }

    static long parse(List<String> io) throws StartException {
        return field(io, "write_bytes:") - field(io, "cancelled_write_bytes:");
    }

    private static long field(List<String> io, String key) throws StartException {
        for (String line : io) {
            if (line.startsWith(key)) {
                return Long.parseLong(line.substring(key.length()).strip());
            }
        }
        throw StartException.environment("/proc/PID/io has no field " + key + " the benchmark requires Linux");
    }
}
