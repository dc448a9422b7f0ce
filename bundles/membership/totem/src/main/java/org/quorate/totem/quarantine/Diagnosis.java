package org.quorate.totem.quarantine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.quarantine.ProbeSeries.Result;
import org.quorate.totem.quarantine.Quarantined.Cause;

/** Probes all other members at once, to find the ones that hold up the ring. */
final class Diagnosis {
    /** More members than this share the rate of this many. Several members probe, so their rates add up. */
    private static final int FULL_RATE_MEMBERS = 4;

    private final Map<Integer, ProbeSeries> series = new TreeMap<>(Integer::compareUnsigned);
    private final Map<Integer, Cause> sick = new TreeMap<>(Integer::compareUnsigned);
    private final Prober prober;
    private final int rounds;
    private int round;

    /** Begins to probe. A slow node is probed for so many rounds, because a burst of load passes by itself. */
    Diagnosis(List<Integer> others, Prober prober, int rounds) {
        this.prober = prober;
        this.rounds = rounds;
        beginRound(others);
    }

    private void beginRound(List<Integer> others) {
        int rate = ProbeSeries.BYTES_PER_TICK * FULL_RATE_MEMBERS / Math.max(FULL_RATE_MEMBERS, others.size());
        others.forEach(node -> series.put(node, new ProbeSeries(node, prober, rate)));
    }

    /** Sends the probes that are due, and returns whether the results are complete. */
    boolean tick() {
        series.values().forEach(ProbeSeries::tick);
        if (!series.values().stream().allMatch(ProbeSeries::isFinished)) {
            return false;
        }
        if (++round == 1) {
            nodesWith(Result.SLOW).forEach(node -> sick.put(node, Cause.SLOW));
            nodesWith(Result.LOSES_LARGE_PACKETS).forEach(node -> sick.put(node, Cause.LARGE_PACKETS));
        }
        nodesWith(Result.HEALTHY).forEach(sick::remove);
        nodesWith(Result.STARVED).forEach(sick::remove);
        if (sick.isEmpty() || sick.containsValue(Cause.LARGE_PACKETS) || round == rounds) {
            return true;
        }
        beginRound(List.copyOf(series.keySet()));
        return false;
    }

    void echoed(QuarantineFrame echo) {
        var probes = series.get(echo.sender());
        if (probes != null) {
            probes.echoed(echo);
        }
    }

    /** Returns the nodes that were sick in the first round, and healthy or starved in none. */
    Map<Integer, Cause> sickNodes() {
        return sick;
    }

    /** Returns the nodes with this result in the last round. */
    List<Integer> nodesWith(Result result) {
        return series.entrySet().stream()
                .filter(entry -> entry.getValue().result() == result)
                .map(Map.Entry::getKey)
                .toList();
    }
}
