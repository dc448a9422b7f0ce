package org.quorate.cli.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate wait-quorate}. */
@Command(
        header = "Wait until the node is quorate.",
        description =
                "Returns when the node is quorate, its cluster file system is synchronized, and its mount exists if it has one."
                        + " Also waits for a node that is not running yet. The exit code is 1 after the timeout.")
public final class WaitQuorateCommand implements Callable<Integer> {
    private static final String PROGRAM = "quorate wait-quorate";
    private static final Duration POLL = Duration.ofMillis(500);

    /** A wait that lasts longer reports its reason. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable String home;

    @Option(
            names = "--timeout",
            paramLabel = "S",
            description = "Give up after this many seconds. Default: 0, no limit.")
    @Range(min = 0, max = Integer.MAX_VALUE)
    private int timeoutSeconds;

    @Option(names = "--json", description = "Then print the result of 'quorate node state --json'.")
    private boolean json;

    private volatile String reason = "the node does not respond";

    /** Creates the command. */
    public WaitQuorateCommand() {}

    @Override
    public Integer call() throws StartException, InterruptedException, ExecutionException {
        var directory = NodeSocket.home(PROGRAM, Optional.ofNullable(home));
        // On another thread, so that the timeout also covers a node that accepts the connection and hangs.
        var waiting = new FutureTask<>(() -> await(directory));
        Thread.ofPlatform().daemon().name("wait-quorate").start(waiting);
        try {
            return timeoutSeconds == 0 ? waiting.get() : waiting.get(timeoutSeconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StartException failure) {
                throw failure;
            }
            throw e;
        } catch (TimeoutException _) {
            throw StartException.environment("timed out after " + timeoutSeconds + " s: " + reason);
        } finally {
            waiting.cancel(true);
        }
    }

    private int await(Path directory) throws InterruptedException, StartException {
        long begun = System.nanoTime();
        var reported = "";
        for (var missing = probe(directory); missing.isPresent(); missing = probe(directory)) {
            reason = missing.get();
            if (!reason.equals(reported) && System.nanoTime() - begun > QUIET.toNanos()) {
                reported = reason;
                System.err.println("quorate: waiting: " + reason);
            }
            Thread.sleep(POLL);
        }
        return json ? CommandClient.call(directory, "node:state", List.of(), true) : 0;
    }

    private static Optional<String> probe(Path directory) {
        try {
            var answer = CommandClient.ask(directory, "node:state");
            return answer.exitCode() == 0 ? missing(answer.output()) : Optional.of("the node is starting or stopping");
        } catch (StartException e) {
            return Optional.of(e.lines().getFirst());
        }
    }

    /** Returns what the node still lacks according to the output of {@code node:state}. */
    static Optional<String> missing(String state) {
        var lines = state.lines().toList();
        if (!lines.contains("quorate=yes")) {
            return Optional.of("the node is not quorate; see 'pvecm status'");
        }
        if (!lines.contains("tree=synced")) {
            return Optional.of("the cluster file system is not synchronized; see 'quorate file status'");
        }
        if (!lines.contains("mount=none") && !lines.contains("mounted=yes")) {
            return Optional.of("the cluster file system is not mounted; see the node's log");
        }
        return Optional.empty();
    }
}
