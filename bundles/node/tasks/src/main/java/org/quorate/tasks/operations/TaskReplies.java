package org.quorate.tasks.operations;

import java.util.Optional;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.tasks.Task;
import org.quorate.tasks.Upid;

/** The replies of the task routes. Times are in seconds since 1970. */
public final class TaskReplies {
    private TaskReplies() {}

    /** The fields that a UPID encodes. */
    public record Identity(
            String upid, String node, long pid, long pstart, long starttime, String type, String id, String user)
            implements Reply {
        static Identity of(Upid upid) {
            return new Identity(
                    upid.toString(),
                    upid.node(),
                    upid.pid(),
                    upid.processStart(),
                    upid.start(),
                    upid.type(),
                    upid.subject(),
                    upid.user());
        }
    }

    /** An entry in a task list; {@code status} is the exit status. */
    public record Summary(@Inline Identity identity, Optional<Long> endtime, Optional<String> status) implements Reply {
        static Summary of(Task task) {
            return new Summary(Identity.of(task.upid()), task.end(), task.end().map(_ -> task.exitStatus()));
        }
    }

    /** The state of one task; {@code status} is {@code running} or {@code stopped}. */
    public record Status(@Inline Identity identity, String status, Optional<String> exitstatus) implements Reply {
        static Status of(Task task) {
            return new Status(
                    Identity.of(task.upid()),
                    task.end().isPresent() ? "stopped" : "running",
                    task.end().map(_ -> task.exitStatus()));
        }
    }

    /** A line of a task log, numbered from 1. */
    public record LogLine(
            @JsonName("n") int number, @JsonName("t") String text) implements Reply {}
}
