package org.quorate.tasks.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import org.quorate.access.SecretMask;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

/** A task that runs in the node's own process and writes the same log as one that is a child process. */
record ThreadTask(Upid upid, Path file) {
    private static final System.Logger LOG = System.getLogger(ThreadTask.class.getName());

    /** Creates the empty log. Equal tasks of one second get successive start times, which keeps their UPIDs unique. */
    static ThreadTask create(Path directory, String node, String type, String subject, String user) throws IOException {
        var process = ProcessHandle.current();
        for (long start = Instant.now().getEpochSecond(); ; start++) {
            var upid = new Upid(node, process.pid(), TaskLog.startTime(process), start, type, subject, user);
            if (Upid.parse(upid.toString()).isEmpty()) {
                throw new IOException("invalid UPID " + upid);
            }
            try {
                return new ThreadTask(upid, Files.createFile(directory.resolve(upid.toString())));
            } catch (FileAlreadyExistsException _) {
                // try the next second
            }
        }
    }

    /** Performs the work and logs its result. */
    void perform(Tasks.Work work) {
        perform(work, new Cancellation());
    }

    /** Performs work that may be stopped. */
    void perform(Tasks.Work work, Cancellation cancellation) {
        var result = "ERROR: internal error; see the log of this node";
        try {
            cancellation.run(work, this::log);
            cancellation.requester().ifPresent(user -> log("the stop request of " + user + " came too late"));
            result = "OK";
        } catch (InterruptedException _) {
            result = stopped(cancellation).orElse("ERROR: interrupted, because the node is stopping");
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "task " + upid + " failed", e);
        } catch (Exception e) {
            var message = String.valueOf(e.getMessage()).replaceAll("\\R", "; ");
            var stopped = stopped(cancellation);
            stopped.ifPresent(_ -> log(message));
            result = stopped.orElse("ERROR: " + message);
        } finally {
            Thread.interrupted(); // an interrupted thread cannot write the file
            append("TASK " + result);
        }
    }

    private static Optional<String> stopped(Cancellation cancellation) {
        return cancellation.requester().map(user -> "ERROR: stopped by " + user);
    }

    private void log(String line) {
        append(line.replaceAll("(?m)^TASK ", " TASK "));
    }

    /** A log that cannot be written must not abort the work. */
    private void append(String text) {
        var line = SecretMask.text(text);
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "task {0}: cannot write its log ({1}): {2}", upid, e, line);
        }
    }
}
