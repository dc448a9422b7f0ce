package org.quorate.totem.quarantine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.quarantine.ProbeSeries.Result;

/** Probes all other members at once, to find the ones that hold up the ring. */
final class Diagnosis {
    /** More members than this share the rate of this many. All members probe, so each one still receives that much. */
    private static final int FULL_RATE_MEMBERS = 4;

    private final Map<Integer, ProbeSeries> series = new TreeMap<>(Integer::compareUnsigned);

    Diagnosis(List<Integer> others, Prober prober) {
        int rate = ProbeSeries.BYTES_PER_TICK * FULL_RATE_MEMBERS / Math.max(FULL_RATE_MEMBERS, others.size());
        others.forEach(node -> series.put(node, new ProbeSeries(node, prober, rate)));
    }

    /** Sends the probes that are due, and returns whether the results are complete. */
    boolean tick() {
        series.values().forEach(ProbeSeries::tick);
        return series.values().stream().allMatch(ProbeSeries::isFinished);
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
                .toList();
    }
}
