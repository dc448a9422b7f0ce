package org.quorate.simulator.ha;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one HA simulation.
 *
 * @param seconds simulated time, including the recovery
 * @param faults how often each was injected
 * @param checks how often each invariant was checked
 * @param failure the violation that ended the run
 * @param transcript the faults, the nodes' logs and the agents' actions
 */
public record HaOutcome(
        HaPlan plan,
        int nodes,
        double seconds,
        Map<HaFault, Long> faults,
        Map<HaInvariant, Long> checks,
        Optional<Failure> failure,
        List<String> transcript) {

    /** A violated invariant. */
    public record Failure(HaInvariant invariant, double atSeconds, String text) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%s at %.3f s: %s", invariant, atSeconds, text);
        }
    }
}
