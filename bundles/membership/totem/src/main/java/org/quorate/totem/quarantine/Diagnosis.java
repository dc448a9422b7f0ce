package org.quorate.totem.quarantine;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.quarantine.ProbeSeries.Result;

/** Probes all other members at once, to find the ones that hold up the ring. */
final class Diagnosis {
    /** More members than this share the rate of this many. All members probe, so each one still receives that much. */
    private static final int FULL_RATE_MEMBERS = 4;

    private final Map<Integer, ProbeSeries> series = new TreeMap<>(Integer::compareUnsigned);
    private final Set<Integer> slow;
    private final Prober prober;
    private int roundsLeft;

    /** Begins to probe. A node counts as slow only after so many rounds in a row, because a burst of load passes by itself. */
    Diagnosis(List<Integer> others, Prober prober, int rounds) {
        this.slow = new HashSet<>(others);
        this.prober = prober;
        this.roundsLeft = rounds;
        beginRound(others);
    }

    private void beginRound(List<Integer> others) {
        int rate = ProbeSeries.BYTES_PER_TICK * FULL_RATE_MEMBERS / Math.max(FULL_RATE_MEMBERS, others.size());
        others.forEach(node -> series.put(node, new ProbeSeries(node, prober, rate)));
        roundsLeft--;
    }

    /** Sends the probes that are due, and returns whether the results are complete. */
    boolean tick() {
        series.values().forEach(ProbeSeries::tick);
        if (!series.values().stream().allMatch(ProbeSeries::isFinished)) {
            return false;
        }
        slow.retainAll(nodesWith(Result.SLOW));
        if (slow.isEmpty() || roundsLeft == 0) {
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

    List<Integer> nodesWith(Result result) {
        return series.entrySet().stream()
                .filter(entry -> entry.getValue().result() == result)
                .map(Map.Entry::getKey)
                .filter(node -> result != Result.SLOW || slow.contains(node))
                .toList();
    }
}
