package org.quorate.quorum.heuristics;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.HeuristicsOptions;
import org.quorate.spi.quorum.Heuristics;

/** Runs the heuristics of the active configuration on the thread of the caller. */
@Component
public final class ConfiguredHeuristics implements Heuristics {
    /** A process that waits for a dead disk or NFS server survives SIGKILL. Such processes must not accumulate. */
    private static final int MAX_UNKILLABLE = 128;

    private final ActiveConfiguration configuration;
    private final Set<Process> killed = ConcurrentHashMap.newKeySet();

    /** Creates the service, which starts no thread. */
    @Activate
    public ConfiguredHeuristics(@Reference ActiveConfiguration configuration) {
        this.configuration = configuration;
    }

    private HeuristicsOptions options() {
        return HeuristicsOptions.of(configuration.cluster());
    }

    @Override
    public Mode mode() {
        var options = options();
        return !options.enabled() ? Mode.OFF : options.periodic() ? Mode.ON : Mode.SYNC;
    }

    @Override
    public Duration interval() {
        return options().interval();
    }

    @Override
    public Duration timeout(Trigger trigger) {
        return trigger == Trigger.MEMBERSHIP
                ? options().syncTimeout()
                : options().timeout();
    }

    @Override
    public Result run(Trigger trigger) throws InterruptedException {
        var commands = options().commands();
        if (commands.isEmpty()) {
            return Result.UNDEFINED;
        }
        var timeout = timeout(trigger);
        long deadline = System.nanoTime() + timeout.toNanos();
        var started = new LinkedHashMap<Process, String>();
        try {
            for (var command : commands) {
                try {
                    started.put(start(command), command.name());
                } catch (IOException e) {
                    return Result.failed(command.name(), "could not be started: " + e.getMessage());
                }
            }
            return await(started, deadline, timeout);
        } finally {
            started.keySet().forEach(ProcessGroups::kill);
            killed.addAll(started.keySet());
        }
    }

    private Process start(HeuristicsOptions.Command command) throws IOException {
        killed.removeIf(process -> !process.isAlive());
        if (killed.size() >= MAX_UNKILLABLE) {
            throw new IOException(killed.size() + " earlier commands were killed and have not exited");
        }
        return ProcessGroups.start(command.arguments());
    }

    /** Returns at the first failure, because the other partition may be waiting for the result. */
    private static Result await(LinkedHashMap<Process, String> started, long deadline, Duration timeout)
            throws InterruptedException {
        var exited = new LinkedBlockingQueue<Process>();
        var running = new ArrayList<>(started.keySet());
        running.forEach(process -> process.onExit().thenAccept(exited::add));
        while (!running.isEmpty()) {
            var process = exited.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (process == null) {
                return Result.failed(
                        started.getOrDefault(running.getFirst(), ""),
                        "did not finish within " + timeout.toMillis() + " ms");
            }
            if (process.exitValue() != 0) {
                return Result.failed(started.getOrDefault(process, ""), exit(process.exitValue()));
            }
            running.remove(process);
        }
        return Result.PASS;
    }

    private static String exit(int status) {
        return "exited with status " + status
                + switch (status) {
                    case 126 -> " (program not executable)";
                    case 127 -> " (program not found)";
                    default -> "";
                };
    }
}
