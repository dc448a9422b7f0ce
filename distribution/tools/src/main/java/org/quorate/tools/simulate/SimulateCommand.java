package org.quorate.tools.simulate;

import static java.util.Objects.requireNonNullElse;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.options.Range;
import org.quorate.launcher.StartException;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.Plan;
import org.quorate.simulator.ha.HaFault;
import org.quorate.simulator.ha.Layout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code quorate simulate}. */
@Command(
        header = "Test a simulated cluster with injected faults.",
        description = {
            "Runs the membership, quorum and replication code against a simulated network, clock and disk, and checks its invariants. A seed always reproduces the same run.",
            "The exit code is 3 if an invariant is violated."
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final String COMMAND = "quorate simulate";
    private static final int DEFAULT_SEEDS = 500;
    private static final int DEFAULT_HA_SEEDS = 200;
    private static final int MAX_MINUTES = 24 * 60;

    @Option(names = "--ha", description = "Also simulate high availability and fencing, with their own faults.")
    private boolean ha;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of runs. Default: " + DEFAULT_SEEDS + ", or " + DEFAULT_HA_SEEDS + " with --ha.")
    @Range(min = 1, max = Integer.MAX_VALUE)
    private @Nullable Integer seeds;

    @Option(names = "--from", paramLabel = "SEED", description = "First seed. Default: 1.")
    private long from = 1;

    @Option(names = "--minutes", paramLabel = "M", description = "Simulated minutes per run. Default: 5.")
    @Range(min = 1, max = MAX_MINUTES)
    private int minutes = 5;

    @Option(names = "--seconds", paramLabel = "S", description = "Simulated seconds per run; overrides --minutes.")
    @Range(min = 1, max = MAX_MINUTES * 60)
    private @Nullable Integer seconds;

    @Option(
            names = "--nodes",
            paramLabel = "K",
            description = "Number of nodes. Default: chosen by the seed. Not with --ha.")
    @Range(min = 1, max = Plan.MAX_NODES)
    private @Nullable Integer nodes;

    @Option(
            names = "--layout",
            paramLabel = "NAME",
            completionCandidates = LayoutNames.class,
            description = "Cluster layout for --ha: ${COMPLETION-CANDIDATES}. Default: chosen by the seed.")
    private @Nullable String layout;

    @Option(
            names = "--fault",
            paramLabel = "CLASS,...",
            description =
                    "Fault classes to inject, or none. An unknown name lists the classes. Default: chosen by the seed.")
    private @Nullable String faults;

    @Option(
            names = "--threads",
            paramLabel = "T",
            description = "Number of parallel runs. Default: one per processor. Not with --ha.")
    @Range(min = 1, max = 1024)
    private @Nullable Integer threads;

    @Option(names = "--seed", paramLabel = "SEED", description = "Run only this seed.")
    private @Nullable Long seed;

    @Option(names = "--trace", description = "Print every event. Requires --seed.")
    private boolean trace;

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    /** Lists the values of {@code --layout}. */
    static final class LayoutNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Layout.values()).map(SimulateHaProgram::label).iterator();
        }
    }

    @Override
    public Integer call() throws StartException {
        return ha ? SimulateHaProgram.run(haOptions(), System.out) : SimulateProgram.run(options());
    }

    SimulateOptions options() throws StartException {
        checkTrace();
        if (layout != null) {
            throw usage("--layout needs --ha");
        }
        return new SimulateOptions(
                requireNonNullElse(seeds, DEFAULT_SEEDS),
                duration(),
                requireNonNullElse(nodes, 0),
                faultClasses(FaultClass.class),
                from,
                requireNonNullElse(threads, Runtime.getRuntime().availableProcessors()),
                Optional.ofNullable(seed),
                trace,
                json);
    }

    SimulateHaProgram.Options haOptions() throws StartException {
        checkTrace();
        if (nodes != null || threads != null) {
            throw usage((nodes != null ? "--nodes" : "--threads") + " cannot be used with --ha");
        }
        return new SimulateHaProgram.Options(
                requireNonNullElse(seed, from),
                seed == null ? requireNonNullElse(seeds, DEFAULT_HA_SEEDS) : 1,
                duration(),
                layout == null ? Optional.empty() : Optional.of(constant("--layout", Layout.class, layout)),
                faultClasses(HaFault.class),
                seed == null,
                trace,
                json);
    }

    private void checkTrace() throws StartException {
        if (trace && seed == null) {
            throw usage("--trace needs --seed SEED");
        }
    }

    private int duration() {
        return requireNonNullElse(seconds, minutes * 60);
    }

    private <E extends Enum<E>> Optional<Set<E>> faultClasses(Class<E> type) throws StartException {
        if (faults == null) {
            return Optional.empty();
        }
        var classes = EnumSet.noneOf(type);
        if (!faults.equals("none")) {
            for (var name : faults.split(",", -1)) {
                classes.add(constant("--fault", type, name));
            }
        }
        return Optional.of(classes);
    }

    private static <E extends Enum<E>> E constant(String option, Class<E> type, String name) throws StartException {
        var values = EnumSet.allOf(type);
        return values.stream()
                .filter(value -> SimulateHaProgram.label(value).equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> usage(option + ": found " + name + ", must be one of "
                        + values.stream().map(SimulateHaProgram::label).collect(Collectors.joining(", "))));
    }

    private static StartException usage(String problem) {
        return StartException.usage(COMMAND + ": " + problem);
    }
}
