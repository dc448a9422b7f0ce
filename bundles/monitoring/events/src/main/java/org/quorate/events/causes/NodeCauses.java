package org.quorate.events.causes;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;

/**
 * Infers causes among the events of one node. A cause is a condition that is still in effect, such as an absent member; closeness in time
 * is never sufficient. Missing older events can only hide a cause.
 */
final class NodeCauses {
    /** A member that outlives its last link by this long was relayed, and was lost for another reason. */
    private static final Duration MAX_LINK_TO_LOSS = Duration.ofMinutes(2);

    // The event that began each condition, by the name of the peer.
    private final Map<String, Event> unreachable = new HashMap<>();
    private final Map<String, Event> quarantined = new HashMap<>();
    private final Map<String, Event> lost = new HashMap<>();
    private final Map<String, Event> left = new HashMap<>();

    private @Nullable Event inquorate;
    private @Nullable Event isolated;
    private @Nullable Event reset;
    private @Nullable Event committed;

    /** Returns the cause of the node's next event, or null. */
    @Nullable
    Event next(Event event) {
        var cause = cause(event);
        remember(event);
        return cause;
    }

    private @Nullable Event cause(Event event) {
        var what = event.what();
        return switch (event.type()) {
            case EventTypes.LINK_DOWN -> left.get(what.text("peer"));
            case EventTypes.MEMBER_LOST -> quarantineOrLink(event);
            case EventTypes.FENCE_STARTED -> what.text("action").equals("on") ? null : lost.get(what.text("target"));
            case EventTypes.FENCE_CONFIRMED ->
                Set.of("watchdog", "operator").contains(what.text("evidence")) ? lost.get(what.text("target")) : null;
            case EventTypes.WATCHDOG_ISOLATED -> inquorate;
            case EventTypes.WATCHDOG_RESET, EventTypes.SERVICE_STOPPED -> isolated;
            case EventTypes.SERVICE_FAILED -> what.text("operation").equals("stop") ? isolated : null;
            case EventTypes.NODE_CRASHED -> what.text("rebooted").equals("true") ? reset : null;
            case EventTypes.CONFIG_APPLIED ->
                committed != null && committed.what().text("version").equals(what.text("version")) ? committed : null;
            default -> null;
        };
    }

    private @Nullable Event quarantineOrLink(Event loss) {
        var quarantine = quarantined.get(loss.what().text("peer"));
        // An unstable node is quarantined because it was lost.
        return quarantine != null && !quarantine.what().text("symptom").equals("unstable")
                ? quarantine
                : lastLink(loss);
    }

    private @Nullable Event lastLink(Event loss) {
        var down = unreachable.get(loss.what().text("peer"));
        return down != null
                        && down.view() == loss.what().number("last_view", -1)
                        && Duration.between(down.time(), loss.time()).abs().compareTo(MAX_LINK_TO_LOSS) <= 0
                ? down
                : null;
    }

    private void remember(Event event) {
        var peer = event.what().text("peer");
        switch (event.type()) {
            case EventTypes.LINK_DOWN -> {
                if (event.what().number("remaining", 1) == 0) {
                    unreachable.put(peer, event);
                }
            }
            case EventTypes.LINK_UP -> {
                unreachable.remove(peer);
                left.remove(peer);
            }
            case EventTypes.MEMBER_LOST -> lost.put(peer, event);
            case EventTypes.MEMBER_QUARANTINED -> quarantined.put(peer, event);
            case EventTypes.MEMBER_RELEASED -> quarantined.remove(peer);
            case EventTypes.MEMBER_LEFT -> left.put(peer, event);
            case EventTypes.MEMBER_JOINED -> List.of(unreachable, lost, left).forEach(peers -> peers.remove(peer));
            case EventTypes.QUORUM_LOST -> inquorate = event;
            case EventTypes.QUORUM_GAINED -> inquorate = null;
            case EventTypes.WATCHDOG_ISOLATED -> {
                isolated = event;
                reset = null; // the services have stopped after all, and the watchdog is fed again
            }
            case EventTypes.WATCHDOG_RESET -> reset = event;
            case EventTypes.WATCHDOG_RENEWED, EventTypes.WATCHDOG_DISARMED, EventTypes.WATCHDOG_ARMED -> {
                isolated = null;
                reset = null;
            }
            case EventTypes.CONFIG_COMMITTED ->
                committed = event.what().text("version").isEmpty() ? committed : event;
            case EventTypes.NODE_STARTED, EventTypes.EVENTS_DROPPED, EventTypes.EVENTS_PAUSED -> forget();
            default -> {}
        }
    }

    /** After a gap in the record, any condition may have ended. */
    private void forget() {
        List.of(unreachable, quarantined, lost, left).forEach(Map::clear);
        inquorate = null;
        isolated = null;
        reset = null;
        committed = null;
    }
}
