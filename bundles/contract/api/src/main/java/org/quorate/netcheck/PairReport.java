package org.quorate.netcheck;

import java.util.List;
import java.util.Optional;

/**
 * Holds the results for one direction between two nodes on one link.
 *
 * @param from name of the sending node
 * @param to name of the receiving node
 * @param link the link number
 * @param fromAddress address of the sender on that link, as text
 * @param toAddress address of the receiver on that link, as text
 * @param measures empty if nothing arrived, or if the test did not start because the opposite direction is down
 * @param findings the problems found, most severe first; empty if there are none
 */
public record PairReport(
        String from,
        String to,
        int link,
        String fromAddress,
        String toAddress,
        Optional<Measures> measures,
        List<Finding> findings) {
    /** Copies the findings. */
    public PairReport {
        findings = List.copyOf(findings);
    }

    /** Returns whether this direction is fit for a cluster. */
    public boolean isGood() {
        return findings.stream().noneMatch(Finding::failed);
    }
}
