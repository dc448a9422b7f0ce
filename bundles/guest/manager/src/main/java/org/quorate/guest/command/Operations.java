package org.quorate.guest.command;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.guest.GuestException;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;

/** Calls the guest services for a command: translates their failures, and follows the tasks that they start. */
record Operations(Tasks tasks, Consumer<String> output) {
    static final Caller CALLER = new RootCaller();

    /** Gogo replaces {@code System.out} with the stream of the calling thread's session. */
    static final Consumer<String> SESSION_OUTPUT = line -> System.out.println(line);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** One call of a service. */
    interface Call<T> {
        T run() throws GuestException, CommandFailedException, InterruptedException;
    }

    static <T> T call(Arguments arguments, Call<T> call) throws CommandFailedException, InterruptedException {
        try {
            return call.run();
        } catch (GuestException e) {
            var problem = String.valueOf(e.getMessage()).replace("\n", "; ");
            throw e.kind() == GuestException.Kind.INVALID ? arguments.error(problem) : arguments.failure(problem);
        }
    }

    /** Starts a task, prints its log as it grows, and fails if the task fails. An interrupt leaves the task running. */
    ProgramResult task(Arguments arguments, Call<String> start) throws CommandFailedException, InterruptedException {
        var upid = call(arguments, start);
        int printed = 0;
        while (true) {
            var task = Upid.parse(upid)
                    .flatMap(parsed -> tasks.find(parsed, CALLER))
                    .orElseThrow(() -> arguments.failure("task " + upid + " is no longer listed; check the guest"));
            var lines = log(arguments, task);
            for (; printed < lines.size(); printed++) {
                print(lines.get(printed));
            }
            if (task.end().isEmpty()) {
                Thread.sleep(POLL_INTERVAL);
            } else if (task.exitStatus().equals("OK") || task.exitStatus().startsWith("WARNINGS")) {
                return ProgramResult.of(ProgramResult.OK, "", upid);
            } else {
                throw arguments.failure(task.exitStatus());
            }
        }
    }

    void print(String line) {
        output.accept(Table.printable(line));
    }

    /** Returns the log without the line that repeats the exit status. */
    private List<String> log(Arguments arguments, Task task) throws CommandFailedException {
        try {
            var lines = tasks.log(task);
            boolean ended = !lines.isEmpty() && lines.getLast().matches("TASK (OK|ERROR: .*)");
            return ended ? lines.subList(0, lines.size() - 1) : lines;
        } catch (IOException e) {
            throw arguments.failure("cannot read the log of task " + task.upid() + " (" + e.getMessage()
                    + "); task:list shows its result");
        }
    }
}
