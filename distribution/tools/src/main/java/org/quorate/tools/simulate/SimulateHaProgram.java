package org.quorate.tools.simulate;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.simulator.ha.HaFault;
import org.quorate.simulator.ha.HaInvariant;
import org.quorate.simulator.ha.HaOutcome;
import org.quorate.simulator.ha.HaPlan;
import org.quorate.simulator.ha.HaSimulator;
import org.quorate.simulator.ha.Layout;
import org.quorate.tools.JsonOutput;

/** {@code quorate simulate --ha}: runs the HA and fencing cores for many seeds, or for one. */
final class SimulateHaProgram {

    private static final String COMMAND = "quorate simulate --ha";
    private static final int MAX_LISTED = 100;
    private static final int LAST_LINES = 60;

    private final PrintStream out;
    private final Map<HaFault, Long> faults = new EnumMap<>(HaFault.class);
    private final Map<HaInvariant, Long> checks = new EnumMap<>(HaInvariant.class);
    private final List<HaOutcome> failures = new ArrayList<>();
    private long runs;
    private long failed;
    private double hours;

    /**
     * The validated options.
     *
     * @param layout empty to let the seed choose
     * @param faults empty to let the seed choose
     * @param minimize whether to search for the shortest reproduction of a failure
     */
    record Options(
            long firstSeed,
            int seeds,
            int seconds,
            Optional<Layout> layout,
            Optional<Set<HaFault>> faults,
            boolean minimize,
            boolean trace,
            boolean json) {}

    private SimulateHaProgram(PrintStream out) {
        this.out = out;
    }

    /** Returns 0 if all invariants held, and 3 otherwise. */
    static int run(Options options, PrintStream out) {
        var program = new SimulateHaProgram(out);
        for (int i = 0; i < options.seeds(); i++) {
            var plan = HaPlan.of(options.firstSeed() + i, options.seconds());
            var outcome = HaSimulator.run(plan.with(options.layout().orElse(plan.layout()))
                    .with(options.faults().orElse(plan.faults())));
            if (options.trace()) {
                outcome.transcript().forEach(out::println);
            }
            program.add(outcome);
        }
        if (options.json()) {
            program.printJson();
        } else {
            program.printText();
            if (options.minimize() && program.failed > 0) {
                program.printShortest();
            }
        }
        return program.failed == 0 ? 0 : SimulateProgram.VIOLATED;
    }

    static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void add(HaOutcome outcome) {
        runs++;
        hours += outcome.seconds() / 3600;
        outcome.faults().forEach((fault, count) -> faults.merge(fault, count, Long::sum));
        outcome.checks().forEach((invariant, count) -> checks.merge(invariant, count, Long::sum));
        if (outcome.failure().isPresent() && ++failed <= MAX_LISTED) {
            failures.add(outcome);
        }
    }

    private void printText() {
        out.printf(Locale.ROOT, "%d runs, %.1f simulated hours%n%n", runs, hours);
        faults.forEach((fault, count) -> out.printf(Locale.ROOT, "  %-22s %10d%n", label(fault), count));
        out.printf("%n  %-22s %10s%n", "", "checks");
        for (var invariant : HaInvariant.values()) {
            out.printf(
                    Locale.ROOT, "  %-22s %10d  %s%n", invariant, checks.getOrDefault(invariant, 0L), invariant.text());
        }
        out.println();
        failures.forEach(outcome -> out.println("FAILED, seed " + outcome.plan().seed() + ": "
                + outcome.failure().orElseThrow()));
        out.println(failed == 0 ? "all invariants held" : failed + " runs failed");
    }

    private void printShortest() {
        var shortest = HaSimulator.shorten(failures.getFirst());
        var lines = shortest.transcript();
        out.println("\nThe last events:");
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).forEach(out::println);
        var plan = shortest.plan();
        var classes = plan.faults().stream().map(SimulateHaProgram::label).collect(Collectors.joining(","));
        out.println("\n" + shortest.failure().orElseThrow());
        out.println(
                "To reproduce: " + COMMAND + " --seed " + plan.seed() + " --seconds " + plan.seconds() + " --layout "
                        + label(plan.layout()) + " --fault " + (classes.isEmpty() ? "none" : classes) + " --trace");
    }

    private void printJson() {
        out.print(JsonOutput.object(json -> {
            json.write("runs", runs).write("failed", failed).write("simulated_hours", JsonOutput.rounded(hours, 3));
            json.writeStartObject("faults");
            faults.forEach((fault, count) -> json.write(label(fault), count));
            json.writeEnd().writeStartArray("invariants");
            for (var invariant : HaInvariant.values()) {
                json.writeStartObject()
                        .write("id", invariant.toString())
                        .write("text", invariant.text())
                        .write("checks", checks.getOrDefault(invariant, 0L))
                        .writeEnd();
            }
            json.writeEnd().writeStartArray("failures");
            for (var outcome : failures) {
                var failure = outcome.failure().orElseThrow();
                json.writeStartObject()
                        .write("seed", outcome.plan().seed())
                        .write("invariant", failure.invariant().toString())
                        .write("text", failure.text())
                        .writeEnd();
            }
            json.writeEnd();
        }));
    }
}
