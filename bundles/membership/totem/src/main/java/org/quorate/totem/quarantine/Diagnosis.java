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
    private final Map<Integer, QuarantineFrame> lastEchoes = new TreeMap<>(Integer::compareUnsigned);
    private final Prober prober;
    private final int rounds;
    private final int bytesPerTick;
    private int round;

    /** Begins to probe. A slow node is probed for so many rounds, because a burst of load passes by itself. */
    static Diagnosis full(List<Integer> others, Prober prober, int rounds) {
        int rate = ProbeSeries.BYTES_PER_TICK * FULL_RATE_MEMBERS / Math.max(FULL_RATE_MEMBERS, others.size());
        return new Diagnosis(others, prober, rounds, rate);
    }

    /** Begins to probe only for a loss of large packets. One large probe per tick spares a narrow port whose node has to stay. */
    static Diagnosis ofPacketSize(List<Integer> others, Prober prober) {
        return new Diagnosis(others, prober, 1, 1);
    }

    private Diagnosis(List<Integer> others, Prober prober, int rounds, int bytesPerTick) {
        this.bytesPerTick = bytesPerTick;
        this.prober = prober;
        this.rounds = rounds;
        beginRound(others);
    }

    private void beginRound(List<Integer> others) {
        others.forEach(node -> series.put(node, new ProbeSeries(node, prober, bytesPerTick)));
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
            lastEchoes.put(echo.sender(), echo);
        }
    }

    /** Returns the losses of large packets that the last round has found. */
    List<PacketLoss> losses(long now) {
        var losing = nodesWith(Result.LOSES_LARGE_PACKETS);
        return lastEchoes.values().stream()
                .filter(echo -> losing.contains(echo.sender()))
                .map(echo -> new PacketLoss(echo.sender(), prober.direction(echo, now)))
                .toList();
    }

    /** Returns whether all nodes that have answered follow the evictions of a half. */
    boolean allKnowHalves() {
        return lastEchoes.values().stream().allMatch(Prober::knowsHalves);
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
