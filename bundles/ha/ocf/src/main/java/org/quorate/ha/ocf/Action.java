package org.quorate.ha.ocf;

import java.util.Locale;

/** An action of an agent that has a timeout. */
enum Action {
    START,
    STOP,
    MONITOR,
    PROMOTE,
    DEMOTE;

    /** Returns the agent's argument. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the option that overrides the timeout. */
    String timeoutKey() {
        return "op_" + word() + "_timeout";
    }

    /** Returns whether the action may start processes that outlive the agent. */
    boolean leavesProcesses() {
        return this != STOP && this != MONITOR;
    }
}
