package org.quorate.tools.simulate;

import org.quorate.tools.JsonOutput;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;
import org.quorate.simulator.ha.HaFault;
import org.quorate.simulator.ha.HaInvariant;
import org.quorate.simulator.ha.HaOutcome;
import org.quorate.simulator.ha.HaPlan;
import org.quorate.simulator.ha.HaSimulator;
import org.quorate.simulator.ha.Layout;

/** {@code quorate simulate --ha}: runs the HA and fencing cores for many seeds, or for one. */
final class SimulateHaProgram {
    static final String FLAG = "--ha";

    private static final String COMMAND = "quorate simulate --ha";
    private static final int DEFAULT_SEEDS = 200;
    private static final int DEFAULT_MINUTES = 5;
    private static final int MAX_MINUTES = 24 * 60;
    private static final int MAX_LISTED = 100;
    private static final int LAST_LINES = 60;

    private final PrintStream out;
    private final Map<HaFault, Long> faults = new EnumMap<>(HaFault.class);
    private final Map<HaInvariant, Long> checks = new EnumMap<>(HaInvariant.class);
    private final List<HaOutcome> failures = new ArrayList<>();
    private long runs;
    private long failed;
    private double hours;

    private SimulateHaProgram(PrintStream out) {
        this.out = out;
    }

    /** Returns 0 if all invariants held, and 3 otherwise. */
    static int run(List<String> words, PrintStream out) throws StartException {
        var arguments = Arguments.parse(
                COMMAND,
                words,
                Set.of("--seeds", "--minutes", "--seconds", "--layout", "--fault", "--from", "--seed"),
                Set.of(FLAG, "--trace", "--json"));
        arguments.noRest();
        var seed = SimulateOptions.seed(arguments, "--seed");
        if (arguments.has("--trace") && seed.isEmpty()) {
            throw StartException.usage(COMMAND + ": --trace needs --seed SEED");
        }
        int minutes = arguments.number("--minutes", DEFAULT_MINUTES, 1, MAX_MINUTES);
        int seconds = arguments.number("--seconds", minutes * 60, 1, MAX_MINUTES * 60);
        int seeds = seed.isPresent() ? 1 : arguments.number("--seeds", DEFAULT_SEEDS, 1, Integer.MAX_VALUE);
        long from = seed.orElse(SimulateOptions.seed(arguments, "--from").orElse(1L));
        var layout = layout(arguments.value("--layout"));
        var classes = faults(arguments.value("--fault"));

        var program = new SimulateHaProgram(out);
        for (int i = 0; i < seeds; i++) {
            var plan = HaPlan.of(from + i, seconds);
            var outcome =
                    HaSimulator.run(plan.with(layout.orElse(plan.layout())).with(classes.orElse(plan.faults())));
            if (arguments.has("--trace")) {
                outcome.transcript().forEach(out::println);
            }
            program.add(outcome);
        }
        if (arguments.has("--json")) {
            program.printJson();
        } else {
            program.printText();
            if (seed.isEmpty() && program.failed > 0) {
                program.printShortest();
            }
        }
        return program.failed == 0 ? 0 : SimulateProgram.VIOLATED;
    }

    private static Optional<Layout> layout(Optional<String> text) throws StartException {
        return text.isEmpty() ? Optional.empty() : Optional.of(constant("--layout", Layout.values(), text.get()));
    }

    private static Optional<Set<HaFault>> faults(Optional<String> text) throws StartException {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var classes = EnumSet.noneOf(HaFault.class);
        if (!text.get().equals("none")) {
            for (var word : text.get().split(",", -1)) {
                classes.add(constant("--fault", HaFault.values(), word));
            }
        }
        return Optional.of(classes);
    }

    private static <E extends Enum<E>> E constant(String option, E[] values, String word) throws StartException {
        return Arrays.stream(values)
                .filter(value -> label(value).equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> StartException.usage(COMMAND + ": " + option + ": found " + word
                        + ", must be one of "
                        + Arrays.stream(values).map(SimulateHaProgram::label).collect(Collectors.joining(", "))));
    }

    private static String label(Enum<?> value) {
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
        out.println("To reproduce: " + COMMAND + " --seed " + plan.seed() + " --seconds " + plan.seconds() + " --layout "
                + label(plan.layout()) + " --fault " + (classes.isEmpty() ? "none" : classes) + " --trace");
    }

    private void printJson() {
        out.print(JsonOutput.object(json -> {
            json.write("runs", runs).write("failed", failed).write("simulated_hours", JsonOutput.rounded(hours, 3));
            json.writeStartObject("faults");
            faults.forEach((fault, count) -> json.write(label(fault), count));
            json.writeEnd().writeStartArray("invariants");
            for (var invariant : HaInvariant.values()) {
                json.writeStartObject().write("id", invariant.toString()).write("text", invariant.text()).write("checks", checks.getOrDefault(invariant, 0L)).writeEnd();
            }
            json.writeEnd().writeStartArray("failures");
            for (var outcome : failures) {
                var failure = outcome.failure().orElseThrow();
                json.writeStartObject().write("seed", outcome.plan().seed()).write("invariant", failure.invariant().toString()).write("text", failure.text()).writeEnd();
            }
            json.writeEnd();
        }));
    }
}
