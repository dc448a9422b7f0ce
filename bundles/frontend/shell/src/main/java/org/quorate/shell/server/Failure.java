package org.quorate.shell.server;

import java.io.EOFException;
import java.io.InterruptedIOException;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.apache.felix.gogo.runtime.CommandNotFoundException;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.quorate.operations.OperationIndex;
import org.quorate.shell.guard.FailureLog;
import org.quorate.spi.command.CommandFailedException;

/** Describes the failure of a statement to the user. */
final class Failure {
    private Failure() {}

    /** Returns the text for the user, and logs the stack trace of an unexpected failure. */
    static String report(Throwable failure) {
        if ((failure instanceof ExecutionException || failure instanceof InvocationTargetException)
                && failure.getCause() != null) {
            return report(failure.getCause());
        }
        return switch (failure) {
            case CommandFailedException failed -> failed.toString();
            case CommandNotFoundException unknown ->
                OperationIndex.INSTALLED
                        .absence(unknown.getCommand())
                        .orElse("command not found: " + unknown.getCommand()
                                + "; 'help' lists the commands, and 'quorate feature list' the features that add more");
            case InterruptedException _, InterruptedIOException _, CancellationException _ -> "interrupted";
            case RejectedExecutionException _ -> "the shell is stopping; try again in a moment";
            case SyntaxError _, EOFException _ -> "syntax error: " + message(failure);
            default -> {
                FailureLog.write("a shell statement", failure);
                yield message(failure);
            }
        };
    }

    /** Returns one line without Java's terms. */
    static String message(Throwable failure) {
        var message = failure.getMessage();
        if (message == null
                || message.isBlank()
                || failure instanceof NullPointerException
                || failure instanceof Error) {
            return "the command failed; see the node's log";
        }
        if (message.startsWith("Cannot coerce ")) {
            var name = message.replaceFirst("(?s)Cannot coerce _?([^(]*)\\(.*", "$1");
            return "wrong arguments for " + name + "; 'help " + name + "' shows the usage";
        }
        return message.strip().lines().findFirst().orElse("");
    }
}
