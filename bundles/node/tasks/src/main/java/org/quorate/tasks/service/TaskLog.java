package org.quorate.tasks.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.access.SecretMask;
import org.quorate.tasks.Task;
import org.quorate.tasks.Upid;

/** Derives the state of a task from its log file and its process. */
final class TaskLog {
    /** The prefix of the last line of a task that has finished. */
    private static final String RESULT = "TASK ";

    private static final String ERROR = "ERROR: ";

    private TaskLog() {}

    static Task read(Upid upid, Path file) throws IOException {
        var lines = Files.readAllLines(file);
        var last = lines.isEmpty() ? "" : lines.getLast();
        if (last.startsWith(RESULT)) {
            var result = SecretMask.text(last.substring(RESULT.length()));
            return finished(upid, file, result.startsWith(ERROR) ? result.substring(ERROR.length()) : result);
        }
        return process(upid).isPresent()
                ? new Task(upid, Optional.empty(), "")
                : finished(upid, file, "unexpected status");
    }

    /** Returns the lines of a log without secrets. A child process writes its log directly, so that file is not masked. */
    static List<String> lines(Path file) throws IOException {
        return SecretMask.text(Files.readString(file)).lines().toList();
    }

    private static Task finished(Upid upid, Path file, String exitStatus) throws IOException {
        return new Task(
                upid, Optional.of(Files.getLastModifiedTime(file).toInstant().getEpochSecond()), exitStatus);
    }

    /** Returns the task's process if it still runs. */
    static Optional<ProcessHandle> process(Upid upid) {
        return ProcessHandle.of(upid.pid()).filter(process -> startTime(process) == upid.processStart());
    }

    /** Returns seconds since 1970; the current time if the process has exited. */
    static long startTime(ProcessHandle process) {
        return process.info().startInstant().orElseGet(Instant::now).getEpochSecond();
    }
}
