package org.quorate.ha.manager;

import java.util.Map;

/**
 * A node, as the others know it.
 *
 * @param ready whether it knows what is configured; else it keeps what it has, and gets nothing
 * @param reports by service
 * @param answers by service: the last question that it answered
 * @param problem why it cannot be fenced; empty if nothing is known against it
 * @param watchdogProblem why its configured watchdog is unusable, so that it takes no services; otherwise empty
 */
public record NodeView(
        Presence presence,
        boolean ready,
        Map<String, Report> reports,
        Map<String, Long> answers,
        String problem,
        String watchdogProblem) {
    /** Takes copies of the maps. */
    public NodeView {
        reports = Map.copyOf(reports);
        answers = Map.copyOf(answers);
    }

    /** Creates the view of a node without a watchdog problem. */
    public NodeView(
            Presence presence, boolean ready, Map<String, Report> reports, Map<String, Long> answers, String problem) {
        this(presence, ready, reports, answers, problem, "");
    }

    /** One that says nothing. */
    public static NodeView silent(Presence presence, String problem) {
        return new NodeView(presence, false, Map.of(), Map.of(), problem);
    }

    /** Whether it can be spoken to. */
    public enum Presence {
        /** It is a member of this partition, and takes part. */
        ONLINE,
        /** Its process was ended in order, and what it had started goes on. */
        RESTARTING,
        /** It may be dead, or alive and out of reach. */
        MISSING
    }

    /** Whether it is a member and takes part. */
    public boolean isOnline() {
        return presence == Presence.ONLINE;
    }

    /** Whether it can be given something to do, too. */
    public boolean isReady() {
        return isOnline() && ready;
    }

    /** Returns whether the watchdog that should cover its services is unusable. */
    public boolean lacksWatchdog() {
        return !watchdogProblem.isEmpty();
    }
}
