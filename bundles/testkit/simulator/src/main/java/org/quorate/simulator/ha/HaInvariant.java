package org.quorate.simulator.ha;

/** What an HA simulation checks. */
public enum HaInvariant {
    /** Checked at each start. A partly started service counts as running. */
    ONE_NODE("a service runs on at most one node"),
    /** Checked at each start. */
    STRICT_RULES("a service starts only on a node that its strict rule names"),
    /** Checked at each start in a cluster with watchdogs. */
    GUARDED_START("a service starts only while its node's watchdog is running"),
    /** Checked when a stop fails repeatedly in a stable, quorate ring. */
    FAILED_STOP_IS_SHOWN("a service that cannot be stopped enters the state error"),
    /** Checked at each reboot by a fence device. */
    NO_FENCE_LOOP("nodes do not keep rebooting each other"),
    /** Checked at each start of a guest with {@code onboot}. */
    CURRENT_COPY("a guest does not start from a copy that lacks its move, unless its new node was fenced"),
    /** Checked when one copy of the files replaces another. */
    NEWER_COPY_WINS(
            "a copy that has not changed since its node was fenced does not replace the copy of the side that fenced it"),
    /** Checked at the end. */
    RECOVERY("every service runs once the faults have ended"),
    /** Checked at each event. */
    NO_DEFECT("no core throws an unexpected exception"),
    /** Checked once a second, and when a machine is fenced or reset. */
    PROGRESS("a healthy majority acknowledges writes, keeps its services and has a working master"),
    /** Checked at each event; see {@link org.quorate.simulator.Invariant}. */
    CLUSTER("the safety invariants of the ring, the votes and the file system hold");

    private final String text;

    HaInvariant(String text) {
        this.text = text;
    }

    /** Returns the invariant in words. */
    public String text() {
        return text;
    }
}
