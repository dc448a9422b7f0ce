package quorate.notifications.core;

import org.jspecify.annotations.Nullable;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;
import org.quorate.events.Severity;

/**
 * The reason to report an event.
 *
 * @param subject events with the same subject belong to one incident
 * @param headline its part of the title
 * @param recurring whether several nodes or attempts record the same fact
 */
record Trigger(String subject, String headline, Topic topic, boolean recurring) {
    static final String REPLICATION_FAILED = "replication.failed";

    /** Returns null for an event that is not reported on its own. */
    static @Nullable Trigger of(Event event) {
        var what = event.what();
        var target = what.text("target");
        var from = what.text("from");
        var peer = what.text("peer");
        if (what.text("action").equals("on")) {
            return null;
        }
        return switch (event.type()) {
            case EventTypes.FENCE_CONFIRMED -> ofNode(target, target + " was fenced", "fencing", Severity.ERROR, false);
            case EventTypes.FENCE_FAILED ->
                ofNode(target, "fencing of " + target + " failed", "fencing", Severity.ERROR, true);
            case EventTypes.MEMBER_QUARANTINED ->
                ofNode(peer, peer + " is quarantined", "quarantine", Severity.WARNING, true);
            case EventTypes.HA_RECOVERED -> failover(from);
            case EventTypes.HA_MOVED -> what.reason().isEmpty() ? null : failover(from); // a planned move has no reason
            case EventTypes.HA_ERROR ->
                new Trigger("services", what.message(), new Topic("failover", Severity.ERROR, "", ""), false);
            case REPLICATION_FAILED ->
                new Trigger(
                        "node " + target,
                        "replication to " + target + " failed",
                        new Topic("replication", Severity.ERROR, event.node(), what.text("job")),
                        false);
            default -> null;
        };
    }

    private static Trigger failover(String node) {
        return ofNode(node, "failover from " + node, "failover", Severity.WARNING, false);
    }

    private static Trigger ofNode(String node, String headline, String type, Severity severity, boolean recurring) {
        return new Trigger("node " + node, headline, new Topic(type, severity, node, ""), recurring);
    }
}
