package org.quorate.ha.control;

import java.util.Map;
import java.util.Set;
import org.quorate.ha.manager.Report;

/**
 * A node's status: {@code nodes/NAME/lrm_status}.
 *
 * @param active whether it takes part; false after an orderly exit of its process
 * @param ready whether it knows the configuration
 * @param boot id of the boot in which it wrote this
 * @param end seconds after which its watchdog has ended all its services when it is cut off; 0 if that is not guaranteed
 * @param answers by service: the last question that it answered
 * @param heartbeats whether it sends heartbeats; releases 0.1.0 and 0.2.0 do not
 * @param halted whether it has stopped all its claimed services, because its machine shuts down
 * @param watchdogProblem why its configured watchdog is unusable, so that it takes no services; otherwise empty
 */
public record NodeDocument(
        boolean active,
        boolean ready,
        String boot,
        long end,
        Map<String, Report> reports,
        Map<String, Long> answers,
        Startup startup,
        GuestStatus guests,
        boolean heartbeats,
        boolean halted,
        String watchdogProblem) {

    /** Creates the status of a node that does not know guests. */
    public NodeDocument(
            boolean active,
            boolean ready,
            String boot,
            long end,
            Map<String, Report> reports,
            Map<String, Long> answers,
            Startup startup) {
        this(active, ready, boot, end, reports, answers, startup, GuestStatus.NONE, false, false, "");
    }

    /**
     * What other nodes need to know before they start a service.
     *
     * @param ring sequence of the ring in which this was written; 0 from release 0.1.0, which writes none of this
     * @param lease what {@code end} is while the node has services; 0 without a usable watchdog
     * @param mayRun services that may be running on the node, including those being started or not yet probed
     * @param seen nodes that have taken part together with this one since it started
     * @param down nodes that were fenced or left in order, and have not rejoined
     */
    public record Startup(long ring, long lease, Set<String> mayRun, Set<String> seen, Set<String> down) {
        /** Of a node that reports none of this. */
        public static final Startup NONE = new Startup(0, 0, Set.of(), Set.of(), Set.of());

        /** Takes copies. */
        public Startup {
            mayRun = Set.copyOf(mayRun);
            seen = Set.copyOf(seen);
            down = Set.copyOf(down);
        }
    }

    /** Returns whether the node takes part and wrote this in the given ring, as far as can be told. */
    boolean isCurrent(long ring) {
        return active && (startup.ring() == ring || startup.ring() == 0);
    }
}
