package org.quorate.events.observe;

import java.util.Optional;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;

/** Creates the events of a node's start. */
public final class Lifecycle {
    private Lifecycle() {}

    /** Returns the event of a start. */
    public static Occurrence started(long pid, String engine, String boot) {
        return Occurrence.of(EventTypes.NODE_STARTED, Severity.INFO, "the node started with the " + engine + " engine")
                .with("pid", pid)
                .with("engine", engine)
                .with("boot", boot);
    }

    /**
     * Returns the event of an unclean end, unless the previous run stopped in order.
     *
     * @param last the last event of the previous run
     * @param lastBoot the machine's boot id during that run; empty if it is unknown
     * @param boot the present boot id; empty if it is unknown
     */
    public static Optional<Occurrence> crash(Event last, String lastBoot, String boot) {
        if (last.type().equals(EventTypes.NODE_STOPPED) || last.type().equals(EventTypes.EVENTS_PAUSED)) {
            return Optional.empty();
        }
        boolean rebooted = !lastBoot.isEmpty() && !boot.isEmpty() && !lastBoot.equals(boot);
        var message =
                "the previous run ended without an orderly stop" + (rebooted ? ", and the machine has restarted" : "");
        return Optional.of(
                Occurrence.of(EventTypes.NODE_CRASHED, Severity.ERROR, message).with("rebooted", rebooted));
    }
}
