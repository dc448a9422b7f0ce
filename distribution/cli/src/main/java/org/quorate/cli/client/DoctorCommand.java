package org.quorate.cli.client;

import jakarta.json.Json;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.Distribution;
import org.quorate.health.report.HealthReport;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate doctor}. */
@Command(
        header = "List what is wrong or at risk in the cluster, worst first, with remedies.",
        description =
                "Works without quorum, and on a stopped node. The exit code is 0 if there is no problem, 3 for warnings, 4 for a critical finding, 1 if the node could not be examined, and 2 for invalid arguments.")
public final class DoctorCommand implements Callable<Integer> {
    private static final String COMMAND = "health:doctor";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable String home;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** Creates the command. */
    public DoctorCommand() {}

    @Override
    public Integer call() throws StartException, InterruptedException {
        var directory = NodeSocket.home("quorate doctor", Optional.ofNullable(home));
        var request =
                new FutureTask<>(() -> CommandClient.ask(directory, json ? CommandClient.json(COMMAND) : COMMAND));
        Thread.ofPlatform().daemon().name("doctor").start(request);
        try {
            var answer = request.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            System.out.print(json ? answer.output() : OutputTerminal.restyle(answer.output()));
            System.err.print(answer.errors());
            if (answer.output().isEmpty()) {
                throw StartException.environment("the node cannot run its health checks; try 'pvecm status'");
            }
            return answer.exitCode();
        } catch (TimeoutException _) {
            return print(SilentNode.unresponsive(directory, TIMEOUT));
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof StartException failure)) {
                throw new IllegalStateException(e.getCause());
            }
            if (!SilentNode.isStopped(directory)) {
                throw failure;
            }
            return print(SilentNode.stopped(Distribution.directory(), directory, String.valueOf(failure.getMessage())));
        }
    }

    private int print(HealthReport report) {
        System.out.print(
                json
                        ? Json.createObjectBuilder(report.document()).build() + "\n"
                        : OutputTerminal.restyle(report.text()));
        return report.exitCode();
    }
}
