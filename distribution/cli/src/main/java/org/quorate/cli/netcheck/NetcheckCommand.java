package org.quorate.cli.netcheck;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import org.quorate.netcheck.CheckPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate netcheck}. */
@Command(
        header = "Check whether a network is suitable for a cluster.",
        description = {
            "Start one machine with --listen, then run the command that it prints on another machine."
                    + " To test all nodes of a corosync.conf, run it with --config and the same code on each of them.",
            "The exit code is 1 if the network fails the check."
        })
public final class NetcheckCommand implements Callable<Integer> {
    private static final String COMMAND = NetcheckOptions.COMMAND;
    private static final int DEFAULT_WAIT_SECONDS = 60;
    private static final int DEFAULT_LISTEN_SECONDS = 900;
    private static final int MAX_WAIT_SECONDS = 24 * 3600;

    /** A shorter code is too easy to guess. */
    private static final int MIN_CODE_LENGTH = 8;

    @Option(
            names = "--listen",
            paramLabel = "ADDR[:PORT]",
            description = "Print a code and wait for another machine to start the test.")
    private @Nullable String listen;

    @Option(names = "--config", paramLabel = "FILE", description = "Test the nodes of this corosync.conf.")
    private @Nullable Path config;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of this node.")
    private @Nullable String name;

    @Option(
            names = "--code",
            paramLabel = "CODE",
            description = "Shared secret of the test. Default: $QUORATE_NETCHECK_CODE.")
    private @Nullable String code;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Time to wait for other machines. Default: " + DEFAULT_WAIT_SECONDS + ", or "
                    + DEFAULT_LISTEN_SECONDS + " with --listen.")
    @Range(min = 1, max = MAX_WAIT_SECONDS)
    private @Nullable Integer waitSeconds;

    @Option(names = "--count", paramLabel = "N", description = "Number of packets in the full-rate test.")
    @Range(min = 1, max = CheckPlan.MOST_COUNT)
    private @Nullable Integer count;

    @Option(
            names = "--interval",
            paramLabel = "MS",
            description = "Interval between packets in the full-rate test. Default: 1.")
    @Range(min = 1, max = CheckPlan.MOST_INTERVAL_MICROS / 1000)
    private int intervalMillis = 1;

    @Option(names = "--long", description = "Also run the ten-minute test, which detects failures that appear late.")
    private boolean longTest;

    @Option(names = "--long-count", paramLabel = "N", description = "Number of packets in the long test.")
    @Range(min = 0, max = CheckPlan.MOST_LONG_COUNT)
    private @Nullable Integer longCount;

    @Option(names = "--long-interval", paramLabel = "MS", description = "Interval between packets in the long test.")
    @Range(min = CheckPlan.LEAST_LONG_INTERVAL_MILLIS, max = CheckPlan.MOST_LONG_INTERVAL_MILLIS)
    private @Nullable Integer longIntervalMillis;

    @Option(names = "--multicast", description = "Also test multicast.")
    private boolean multicast;

    @Option(names = "--json", description = "Print the report as JSON.")
    private boolean json;

    @Parameters(
            paramLabel = "TARGET",
            description = "ADDR[:PORT] of a listening machine, or a node name with --config.")
    private List<String> targets = new ArrayList<>();

    @Override
    public Integer call() throws StartException {
        return NetcheckProgram.run(options());
    }

    NetcheckOptions options() throws StartException {
        if (listen != null && (config != null || !targets.isEmpty())) {
            throw StartException.usage(COMMAND + ": --listen cannot be combined with --config or target addresses");
        }
        if (listen == null && config == null && targets.isEmpty()) {
            throw StartException.usage(
                    COMMAND + ": give addresses, --config FILE, or --listen ADDR; see '" + COMMAND + " --help'");
        }
        var secret = Optional.ofNullable(code).or(() -> Optional.ofNullable(System.getenv("QUORATE_NETCHECK_CODE")));
        if (secret.isPresent() && secret.get().replace("-", "").strip().length() < MIN_CODE_LENGTH) {
            throw StartException.usage(COMMAND + ": --code: found "
                    + secret.get().length() + " characters, must be the code that the other side shows");
        }
        int seconds =
                Objects.requireNonNullElse(waitSeconds, listen != null ? DEFAULT_LISTEN_SECONDS : DEFAULT_WAIT_SECONDS);
        return new NetcheckOptions(
                listen != null ? Optional.of(NetcheckOptions.address(listen)) : Optional.empty(),
                Optional.ofNullable(config),
                Optional.ofNullable(name),
                secret,
                Duration.ofSeconds(seconds),
                plan(),
                json,
                List.copyOf(targets));
    }

    private CheckPlan plan() {
        var defaults = longTest ? CheckPlan.USUAL.lengthy() : CheckPlan.USUAL;
        return new CheckPlan(
                Objects.requireNonNullElse(count, defaults.count()),
                1000 * intervalMillis,
                Objects.requireNonNullElse(longCount, defaults.longCount()),
                Objects.requireNonNullElse(longIntervalMillis, defaults.longIntervalMillis()),
                multicast);
    }
}
