package quorate.notifications.core;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.events.EventCursor;
import org.quorate.events.EventTypes;
import org.quorate.events.Timeline;
import org.quorate.health.ClusterFinding;

/**
 * All that a sender must remember. It is stored in one piece, so an event is either before the cursor and in the ledger, or is read again.
 *
 * <p>The fields of this class and of its parts are the stored format, unless they are transient. Add fields, but do not rename them.
 */
public final class Ledger {
    /** The types of the events that {@link #receive} needs. */
    public static final Set<String> EVENTS = Set.of(
            "backup",
            "fence",
            "ha",
            "service",
            EventTypes.MEMBER_QUARANTINED,
            Trigger.REPLICATION_FAILED,
            Trigger.GUEST_HALTED);

    /** Keeps the ledger well below the size limit of a file. */
    private static final int MAX_QUEUED_CHARS = 150_000;

    /** Leaves room in a title for the incident. */
    private static final int MAX_FINDING_CHARS = 90;

    private static final long CURSOR_INTERVAL = Duration.ofHours(1).toMillis();

    private String cursor = "";
    private long cursorTime;
    private final Incidents incidents = new Incidents();
    private final Findings findings = new Findings();
    private final Map<String, Outbox> outboxes = new TreeMap<>();

    /** Creates an empty ledger. */
    public Ledger() {}

    /** Returns the position from which to read events. An empty ledger begins now. */
    public EventCursor resume(long now) {
        if (cursor.isEmpty()) {
            cursor = EventCursor.since(Instant.ofEpochMilli(now)).toString();
        }
        return EventCursor.parse(cursor);
    }

    /** Takes the events up to a position. Those that do not matter change the ledger at most once an hour. */
    public void receive(Timeline events, EventCursor position, long now) {
        if (incidents.receive(events, now)
                || (!cursor.equals(position.toString()) && Policy.elapsed(CURSOR_INTERVAL, cursorTime, now))) {
            cursor = position.toString();
            cursorTime = now;
        }
    }

    /** Takes the present findings of the cluster. */
    public void observe(List<ClusterFinding> present, Set<String> offline, Policy policy, long now) {
        findings.observe(present, offline, policy, now);
    }

    /** Removes and returns what is to be reported now. New findings become part of an incident, if there is one. */
    public List<Notification> takeDue(Policy policy, long now) {
        var reports = incidents.close(policy, now);
        var due =
                new ArrayList<>(reports.stream().map(Incidents.Report::message).toList());
        if (!reports.isEmpty()) {
            var running = reports.stream()
                    .flatMap(report -> report.running().stream())
                    .toList();
            findings.take(running).ifPresent(extra -> due.set(0, joined(reports.getFirst(), extra)));
        } else if (incidents.isEmpty() && findings.isDue(policy, now)) {
            findings.take(List.of()).ifPresent(news -> due.add(news.message(now)));
        }
        return due;
    }

    /** The title also names a critical finding, and begins with it if the incident itself has ended well. */
    private static Notification joined(Incidents.Report report, Findings.News extra) {
        var incident = report.message();
        var title = extra.critical()
                .map(worst -> report.recovered()
                        ? Excerpt.oneLine(worst, MAX_FINDING_CHARS) + "; " + incident.title()
                        : incident.title() + "; " + worst)
                .orElse(incident.title());
        return Notification.of(
                incident.id(),
                incident.time(),
                title,
                incident.text() + "\nNew findings of 'quorate doctor':\n" + extra.lines(),
                Stream.concat(incident.topics().stream(), extra.topics().stream())
                        .toList());
    }

    /** Queues a message for targets. */
    public void post(Notification message, Set<String> targets, Policy policy, long now) {
        for (var target : targets) {
            boolean space = outboxes.values().stream().mapToInt(Outbox::chars).sum() < MAX_QUEUED_CHARS;
            outboxes.computeIfAbsent(target, _ -> new Outbox()).add(message, space, policy, now);
        }
    }

    /**
     * Returns the messages to send now, by target. Call {@link #finished} for each.
     *
     * @param active the targets in use; the queues of the others are paused, and discarded a week after their last message
     */
    public Map<String, Notification> start(Set<String> active, Policy policy, long now) {
        outboxes.entrySet()
                .removeIf(
                        box -> !active.contains(box.getKey()) && box.getValue().isStale(now));
        var started = new TreeMap<String, Notification>();
        outboxes.forEach((target, box) -> {
            if (active.contains(target)) {
                box.start(policy, now).ifPresent(message -> started.put(target, message));
            }
        });
        return started;
    }

    /** Takes the result of an attempt. */
    public void finished(String target, Outcome outcome, long now) {
        Objects.requireNonNull(outboxes.get(target)).finished(outcome, now);
    }

    /** Retries all targets at once. */
    public void reconfigured() {
        outboxes.values().forEach(Outbox::reconfigured);
    }

    /** Returns the queues by target. */
    public Map<String, Outbox> outboxes() {
        return Collections.unmodifiableMap(outboxes);
    }
}
