package org.quorate.tools.simulate;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.Outcome;
import org.quorate.simulator.Tally;
import org.quorate.tools.JsonOutput;

/** Formats simulation results as text or JSON. */
final class SimulateReport {
    private SimulateReport() {}

    static String text(Outcome outcome) {
        var text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                "seed %d: %d nodes, %.1f simulated s, %d events, trace %016x%n",
                outcome.plan().seed(),
                outcome.nodes(),
                outcome.simulatedNanos() / 1e9,
                outcome.events(),
                outcome.traceHash()));
        text.append("faults: ").append(outcome.faults()).append('\n');
        outcome.gaps().forEach(gap -> text.append("known gap: ").append(gap).append('\n'));
        text.append(outcome.failure().map(failure -> "VIOLATED " + failure).orElse("all invariants held"))
                .append('\n');
        return text.toString();
    }

    static String text(Tally tally, double seconds) {
        var text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                "%d runs, %.1f simulated hours, %d faults, %d events in %.1f s%n%n",
                tally.runs(),
                tally.hours(),
                tally.faultsInAll(),
                tally.events(),
                seconds));
        tally.faults().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> text.append(String.format(
                        Locale.ROOT, "  %-18s %12d%n", entry.getKey().label(), entry.getValue())));
        text.append(String.format("%n  %-8s %14s %8s%n", "", "checks", "gaps"));
        for (var invariant : Invariant.values()) {
            text.append(String.format(
                    Locale.ROOT,
                    "  %-8s %14d %8s  %s%n",
                    invariant,
                    tally.checks(invariant),
                    tally.gaps(invariant) == 0 ? "" : tally.gaps(invariant),
                    invariant.text()));
        }
        tally.firstGaps().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> text.append(String.format(
                        "%nknown gap, seed %d: %s",
                        entry.getValue().plan().seed(), entry.getValue().failure())));
        tally.failures().stream()
                .sorted(Comparator.comparingLong(finding -> finding.plan().seed()))
                .forEach(finding -> text.append(
                        String.format("%nFAILED, seed %d: %s", finding.plan().seed(), finding.failure())));
        return text.append('\n')
                .append(tally.failed() == 0 ? "all invariants held" : tally.failed() + " runs failed")
                .append('\n')
                .toString();
    }

    static String json(Tally tally, double seconds) {
        return JsonOutput.object(json -> {
            json.write("runs", tally.runs())
                    .write("failed", tally.failed())
                    .write("simulated_hours", JsonOutput.rounded(tally.hours(), 3))
                    .write("events", tally.events())
                    .write("seconds", JsonOutput.rounded(seconds, 1));
            json.writeStartObject("faults");
            tally.faults().entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(entry -> json.write(entry.getKey().label(), entry.getValue()));
            json.writeEnd().writeStartArray("invariants");
            for (var invariant : Invariant.values()) {
                json.writeStartObject()
                        .write("id", invariant.toString())
                        .write("text", invariant.text())
                        .write("checks", tally.checks(invariant))
                        .write("gaps", tally.gaps(invariant))
                        .writeEnd();
            }
            json.writeEnd().writeStartArray("failures");
            for (var finding : tally.failures()) {
                json.writeStartObject()
                        .write("seed", finding.plan().seed())
                        .write("invariant", finding.failure().invariant().toString())
                        .write("text", finding.failure().text())
                        .writeEnd();
            }
            json.writeEnd();
        });
    }
}
