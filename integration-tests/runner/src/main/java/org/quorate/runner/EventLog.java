package org.quorate.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes one line for each event of a test class: the kind, the time in milliseconds, the class, the test and the message, separated by tabs.
 * The last two are URL-encoded. The kinds are {@code start}, {@code passed}, {@code failed}, {@code timeout}, {@code skipped} and {@code end}.
 */
final class EventLog implements TestExecutionListener {
    private final String className;
    private final PrintStream events;

    EventLog(String className, PrintStream events) {
        this.className = className;
        this.events = events;
    }

    void started() {
        write("start", "", "");
    }

    void finished() {
        write("end", "", "");
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            print("running", name(test));
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        write("skipped", name(test), reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        var thrown = result.getThrowable();
        var message = thrown.map(EventLog::describe).orElse("");
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    write("passed", name(test), "");
                }
            }
            case ABORTED ->
                write("skipped", name(test), thrown.map(Throwable::toString).orElse(""));
            case FAILED ->
                write(thrown.filter(EventLog::isTimeout).isPresent() ? "timeout" : "failed", name(test), message);
        }
    }

    /** Returns whether a wait has expired, and nothing else went wrong. */
    private static boolean isTimeout(Throwable thrown) {
        return thrown instanceof TimeoutException
                ? Stream.of(thrown.getSuppressed()).noneMatch(AssertionError.class::isInstance)
                : thrown.getCause() instanceof TimeoutException
                        && Stream.of(thrown.getSuppressed()).allMatch(EventLog::isTimeout);
    }

    private static String name(TestIdentifier test) {
        var display = test.getDisplayName();
        return test.getSource()
                .map(source -> source instanceof MethodSource method && !display.startsWith(method.getMethodName())
                        ? method.getMethodName() + " " + display
                        : display)
                .orElse(display);
    }

    private static String describe(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString()
                .replaceAll("(?m)^\\s+at (org\\.junit\\.|java\\.base/|org\\.quorate\\.runner\\.).*\\n", "");
    }

    private void write(String kind, String test, String message) {
        print(kind, test);
        events.println(String.join(
                "\t",
                kind,
                Long.toString(System.currentTimeMillis()),
                className,
                URLEncoder.encode(test, UTF_8),
                URLEncoder.encode(message, UTF_8)));
        events.flush();
    }

    /** Marks the event in the output, with a time that can be matched with the logs of nodes. */
    private void print(String kind, String test) {
        System.out.println("== " + LocalTime.now().truncatedTo(ChronoUnit.MILLIS) + " " + kind + " "
                + className.substring(className.lastIndexOf('.') + 1) + " " + test);
    }
}
