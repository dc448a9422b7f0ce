package org.quorate.config;

import java.time.Duration;
import java.util.List;

/**
 * Holds the section {@code quorum.device.heuristics}, as described in {@code corosync-qdevice(8)}.
 *
 * @param commands the commands to run, in the order of the file; empty if heuristics are off
 * @param periodic whether the commands also run once per interval, and not only after a membership change
 * @param timeout the deadline of a periodic run
 * @param syncTimeout the deadline of a run after a membership change
 * @param interval the time between periodic runs
 */
public record HeuristicsOptions(
        List<Command> commands, boolean periodic, Duration timeout, Duration syncTimeout, Duration interval) {
    /** Copies the list. */
    public HeuristicsOptions {
        commands = List.copyOf(commands);
    }

    /**
     * One {@code exec_NAME} key.
     *
     * @param arguments the absolute path of the program, followed by its arguments
     */
    public record Command(String name, List<String> arguments) {
        /** Copies the list. */
        public Command {
            arguments = List.copyOf(arguments);
        }
    }

    /** Returns the heuristics of a configuration. Invalid keys are ignored; {@link ClusterConfig#warnings} lists them. */
    public static HeuristicsOptions of(ClusterConfig cluster) {
        var document = cluster.document();
        return new HeuristicsReader(document, new Findings(document.fileName())).read(cluster.quorum());
    }

    /** Returns whether any command runs. */
    public boolean enabled() {
        return !commands.isEmpty();
    }
}
