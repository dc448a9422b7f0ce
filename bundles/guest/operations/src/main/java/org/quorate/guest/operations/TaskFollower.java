package org.quorate.guest.operations;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.access.RootCaller;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

/** Lets a command wait for the task that it has started. */
record TaskFollower(Tasks tasks, Consumer<String> output) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Prints the log as it grows, and fails if the task fails. An interrupt leaves the task running. */
    ProgramResult follow(String upid) throws InterruptedException {
        int printed = 0;
        while (true) {
            var task = Upid.parse(upid)
                    .flatMap(parsed -> tasks.find(parsed, new RootCaller()))
                    .orElseThrow(() -> new OperationException(
                            Kind.FAILED, "task " + upid + " is no longer listed; check the guest"));
            var lines = log(task);
            for (; printed < lines.size(); printed++) {
                output.accept(lines.get(printed));
            }
            if (task.end().isEmpty()) {
                Thread.sleep(POLL_INTERVAL);
            } else if (task.exitStatus().equals("OK") || task.exitStatus().startsWith("WARNINGS")) {
                return ProgramResult.of(ProgramResult.OK, "", upid);
            } else {
                throw new OperationException(Kind.FAILED, task.exitStatus());
            }
        }
    }

    /** Returns the log without the line that repeats the exit status. */
    private List<String> log(Task task) {
        try {
            var lines = tasks.log(task);
            boolean ended = !lines.isEmpty() && lines.getLast().matches("TASK (OK|ERROR: .*)");
            return ended ? lines.subList(0, lines.size() - 1) : lines;
        } catch (IOException e) {
            throw new OperationException(
                    Kind.FAILED,
                    "cannot read the log of task " + task.upid() + " (" + e.getMessage()
                            + "); 'quorate task list' shows its result");
        }
    }
}
