package org.quorate.netcheck;

import java.util.ArrayList;
import java.util.List;

/**
 * Holds the results of a network check.
 *
 * @param pairs one report for each direction between two nodes, sorted by link and node names
 * @param hints findings about single machines; the text of each names the node
 */
public record CheckReport(List<PairReport> pairs, List<Finding> hints) {
    /** Copies the lists. */
    public CheckReport {
        pairs = List.copyOf(pairs);
        hints = List.copyOf(hints);
    }

    /** Returns whether the network is ready for a cluster. */
    public boolean isGood() {
        return pairs.stream().allMatch(PairReport::isGood) && hints.stream().noneMatch(Finding::failed);
    }

    /** Returns all findings. */
    public List<Finding> findings() {
        var all = new ArrayList<Finding>();
        pairs.forEach(pair -> all.addAll(pair.findings()));
        all.addAll(hints);
        return all;
    }
}
