package org.quorate.rest.task;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A task with what is known of its end.
 *
 * @param end seconds since 1970; absent while it runs
 * @param outcome {@code OK}, or what went wrong; empty while it runs
 */
record Task(Upid name, Optional<Long> end, String outcome) {
    /** Begins the last line of a program that has come to its end. */
    private static final String LAST = "TASK ";

    private static final String FAILED = "ERROR: ";

    /** As its file and its process have it. */
    static Task of(Upid name, Path file) throws IOException {
        var lines = lines(file);
        var last = lines.isEmpty() ? "" : lines.getLast();
        if (last.startsWith(LAST)) {
            var outcome = last.substring(LAST.length());
            return new Task(
                    name,
                    Optional.of(Files.getLastModifiedTime(file).toInstant().getEpochSecond()),
                    outcome.startsWith(FAILED) ? outcome.substring(FAILED.length()) : outcome);
        }
        return process(name).isPresent()
                ? new Task(name, Optional.empty(), "")
                : new Task(
                        name,
                        Optional.of(Files.getLastModifiedTime(file).toInstant().getEpochSecond()),
                        "unexpected status");
    }

    static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file);
    }

    /** Its process, if that is still there. */
    static Optional<ProcessHandle> process(Upid name) {
        return ProcessHandle.of(name.pid()).filter(process -> started(process) == name.processStart());
    }

    /** In seconds since 1970; of a process that is gone, now. */
    static long started(ProcessHandle process) {
        return process.info().startInstant().orElseGet(Instant::now).getEpochSecond();
    }

    /** An entry of a list of tasks. */
    Map<String, Object> entry() {
        var entry = new TreeMap<String, Object>(Map.of(
                "upid", name.toString(),
                "node", name.node(),
                "pid", name.pid(),
                "pstart", name.processStart(),
                "starttime", name.start(),
                "type", name.type(),
                "id", name.subject(),
                "user", name.user()));
        end.ifPresent(seconds -> {
            entry.put("endtime", seconds);
            entry.put("status", outcome);
        });
        return entry;
    }

    /** The answer to who waits for it. */
    Map<String, Object> status() {
        var status = entry();
        status.remove("endtime");
        status.put("status", end.isPresent() ? "stopped" : "running");
        if (end.isPresent()) {
            status.put("exitstatus", outcome);
        }
        return status;
    }
}
