package quorate.notifications.core;

import org.jspecify.annotations.Nullable;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;

/**
 * The reason to report an event.
 *
 * @param subject events with the same subject belong to one incident
 * @param headline its part of the title
 * @param statement its outcome and the remedy, in full sentences; empty if {@link Recoveries} describes the outcome
 * @param recurring whether several nodes or attempts record the same fact
 */
record Trigger(String subject, String headline, String statement, Topic topic, boolean recurring) {
    static final String REPLICATION_FAILED = "replication.failed";

    static final String GUEST_HALTED = "guest.halted";

    private static final int MAX_REASON_CHARS = 300;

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
            case EventTypes.FENCE_CONFIRMED ->
                ofNode(target, target + " was fenced", fenced(what), "fencing", Severity.ERROR, false);
            case EventTypes.FENCE_FAILED ->
                ofNode(target, notFenced(target), fenceFailure(what), "fencing", Severity.ERROR, true);
            case EventTypes.MEMBER_QUARANTINED ->
                ofNode(
                        peer,
                        peer + " is quarantined",
                        peer + " is quarantined, and so is kept out of the cluster" + reason(what),
                        "quarantine",
                        Severity.WARNING,
                        true);
            case EventTypes.HA_RECOVERED -> failover(from);
            case EventTypes.HA_MOVED -> what.reason().isEmpty() ? null : failover(from); // a planned move has no reason
            case EventTypes.HA_ERROR ->
                new Trigger("services", what.message(), "", new Topic("failover", Severity.ERROR, "", ""), false);
            case REPLICATION_FAILED ->
                new Trigger(
                        "node " + target,
                        "replication to " + target + " failed",
                        "Replication to " + target + " failed, so the replicas there are becoming outdated"
                                + reason(what),
                        new Topic("replication", Severity.ERROR, event.node(), what.text("job")),
                        false);
            case "backup.failed" -> backup(event, "failed", Severity.ERROR);
            case "backup.unpruned" -> backup(event, "could not prune", Severity.WARNING);
            case "backup.damaged" ->
                new Trigger(
                        "archives on " + event.node(),
                        "verification on " + event.node() + " failed",
                        "The archive " + what.text("archive") + " is damaged" + reason(what),
                        new Topic("vzdump", Severity.ERROR, event.node(), ""),
                        false);
            case GUEST_HALTED ->
                new Trigger(
                        "guests of " + event.node(),
                        "guest " + what.text("guest") + " has halted (" + what.text("state") + ")",
                        what.message() + ".\nRemedy" + reason(what),
                        new Topic("guest", Severity.ERROR, event.node(), ""),
                        true);
            default -> null;
        };
    }

    /** The failures of one job on one node are one incident, whose chain names the guests. */
    private static Trigger backup(Event event, String outcome, Severity severity) {
        var what = event.what();
        var job = what.text("job");
        var subject = (job.isEmpty() ? "backup" : "backup job " + job) + " on " + event.node();
        return new Trigger(
                subject,
                subject + " " + outcome,
                "The " + subject + " " + outcome + ", most recently for guest " + what.text("guest") + reason(what),
                new Topic("vzdump", severity, event.node(), job),
                false);
    }

    /** Returns the headline that this one makes obsolete; may be empty. */
    String supersedes() {
        return topic.type().equals("fencing") && !recurring ? notFenced(topic.hostname()) : "";
    }

    private static String notFenced(String node) {
        return "fencing of " + node + " failed";
    }

    private static String fenced(Occurrence what) {
        var node = what.text("target");
        var who = what.actor().isEmpty() ? " automatically" : " at the request of " + what.actor();
        var devices = what.text("devices").replace(",", " and ");
        return switch (what.text("evidence")) {
            case "operator" -> node + " counts as fenced, because " + what.actor() + " confirmed that it is off.";
            case "watchdog" -> node + " has fenced itself: its services are known to have stopped.";
            case "fabric" -> node + " was fenced" + who + ": it is cut off by " + devices + ".";
            case "power" ->
                node + " was fenced" + who + ": it "
                        + (what.text("action").equals("reboot") ? "was restarted" : "is off") + ", as confirmed by "
                        + devices + ".";
            default -> node + " was fenced" + who + ".";
        };
    }

    private static String fenceFailure(Occurrence what) {
        var node = what.text("target");
        return what.actor().isEmpty()
                ? node + " could not be fenced, so HA cannot recover its services" + reason(what)
                        + "\nHA keeps trying. To continue at once, power " + node + " off, then run 'quorate fence ack "
                        + node + "'."
                : node + " could not be fenced at the request of " + what.actor() + reason(what);
    }

    private static String reason(Occurrence what) {
        return what.reason().isEmpty() ? "." : ": " + Excerpt.oneLine(what.reason(), MAX_REASON_CHARS);
    }

    static Trigger failover(String node) {
        return ofNode(node, "failover from " + node, "", "failover", Severity.WARNING, false);
    }

    private static Trigger ofNode(
            String node, String headline, String statement, String type, Severity severity, boolean recurring) {
        return new Trigger("node " + node, headline, statement, new Topic(type, severity, node, ""), recurring);
    }
}
