package org.quorate.cli.client;

import jakarta.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.Distribution;
import org.quorate.cli.migrate.OriginalStack;
import org.quorate.cli.options.HomeOption;
import org.quorate.cli.originals.HostExamination;
import org.quorate.health.report.HealthReport;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate doctor}. */
@Command(
        header = "List what is wrong or at risk in the cluster, worst first, with remedies.",
        description =
                "Works without quorum, and on a stopped node. On a host that runs corosync and pmxcfs instead of a node, it examines those, reports whether the host can be converted, and changes nothing. The exit code is 0 if there is no problem, 3 for warnings, 4 for a critical finding, 1 if the node could not be examined, and 2 for invalid arguments.")
public final class DoctorCommand implements Callable<Integer> {
    private static final String COMMAND = "health:doctor";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node. Default: $QUORATE_HOME.")
    private @Nullable String home;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Option(
            names = "--originals",
            description = "Examine corosync and pmxcfs, even if a node's home exists or is given.")
    private boolean originals;

    @Option(
            names = "--root",
            paramLabel = "DIR",
            description =
                    "For rehearsals: use the files and programs of corosync, pmxcfs and systemd below this directory.")
    private Path root = Path.of("/");

    /** Creates the command. */
    public DoctorCommand() {}

    @Override
    public Integer call() throws StartException, InterruptedException {
        var given = Optional.ofNullable(home).map(Path::of).or(HomeOption::fromEnvironment);
        var stack = new OriginalStack(root, given);
        boolean namesNode = home != null
                || given.filter(path -> !NodeSocket.isPackagedHome(path)).isPresent();
        return originals || (!namesNode && stack.isInUse()) ? examine(stack) : askNode();
    }

    private int examine(OriginalStack stack) throws StartException, InterruptedException {
        if (!Files.exists(stack.program("corosync"))) {
            throw StartException.environment("quorate doctor: " + stack.program("corosync")
                    + " does not exist, so there are no originals to examine; omit --originals");
        }
        try {
            return print(new HostExamination(root, stack).run(Distribution.directory()));
        } catch (IOException e) {
            throw StartException.environment("quorate doctor: " + IoErrors.withPath(e) + "; run the command as root");
        }
    }

    private int askNode() throws StartException, InterruptedException {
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
