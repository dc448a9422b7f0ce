package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.cli.client.CommandClient.Answer;
import org.quorate.support.ProgramTimeoutException;
import org.quorate.support.Programs;

/** Runs programs and shell commands with a timeout. Every failure is returned as an answer with an exit code other than 0. */
public final class BoundedCommands {
    /** The exit code after a timeout, as with {@code timeout(1)}. */
    public static final int TIMED_OUT = 124;

    private BoundedCommands() {}

    /** Runs a command in the shell of a node. */
    public static Answer shell(Path home, String command, Duration timeout) {
        return within(timeout, () -> CommandClient.ask(home, command));
    }

    /** Runs a program without input, and kills it after the timeout. Its standard error is merged into the output. */
    public static Answer program(List<String> arguments, Duration timeout) {
        try {
            var result = Programs.command(arguments)
                    .inheritEnvironment()
                    .mergeErrors()
                    .run(timeout);
            return new Answer(result.status(), result.output(), "");
        } catch (ProgramTimeoutException _) {
            return timedOut(timeout);
        } catch (IOException e) {
            return new Answer(1, "", String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            return interrupted();
        }
    }

    private static Answer within(Duration timeout, Callable<Answer> call) {
        var task = new FutureTask<>(call);
        Thread.ofPlatform().daemon().name("command").start(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            task.cancel(true);
            return timedOut(timeout);
        } catch (ExecutionException e) {
            return new Answer(
                    1,
                    "",
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        } catch (InterruptedException _) {
            return interrupted();
        }
    }

    private static Answer timedOut(Duration timeout) {
        return new Answer(TIMED_OUT, "", "no result within " + timeout.toSeconds() + " s");
    }

    private static Answer interrupted() {
        Thread.currentThread().interrupt();
        return new Answer(1, "", "interrupted");
    }
}
