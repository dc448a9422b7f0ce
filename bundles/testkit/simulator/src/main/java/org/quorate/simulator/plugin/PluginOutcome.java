package org.quorate.simulator.plugin;

import java.util.List;
import java.util.Optional;

/**
 * The result of one simulation with a plugin.
 *
 * @param calls the number of calls to the plugin
 * @param failure the first violation, with its simulated time
 * @param transcript the faults, the nodes' logs and the plugin's results, up to the violation
 */
public record PluginOutcome(long seed, long calls, Optional<String> failure, List<String> transcript) {
    /** Copies the transcript. */
    public PluginOutcome {
        transcript = List.copyOf(transcript);
    }
}
