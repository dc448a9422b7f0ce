package quorate.notifications.core;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;
import org.quorate.events.Timeline;

/** Groups events into incidents, and closes each incident when it has become quiet. */
final class Incidents {
    /** An incident that does not become quiet is reported after this many times the settling time. */
    private static final int MAX_SETTLES = 4;

    /** A recurring fact is new again after a pause of this length. */
    private static final long RECURRENCE = Duration.ofMinutes(15).toMillis();

    private final Map<String, Incident> open = new LinkedHashMap<>();

    /** The latest time of each recurring fact, by its headline. There are at most two for a node, and a few for a guest. */
    private final Map<String, Long> recurring = new TreeMap<>();

    /** The services that were still starting when their incident was reported. */
    private final Recoveries awaited = new Recoveries();

    /**
     * The message about an incident.
     *
     * @param recovered whether it begins with the news that all its services run again
     * @param running the services that run again
     */
    record Report(Notification message, boolean recovered, List<String> running) {}

    private static final class Incident {
        String firstEvent = "";
        long time;
        long opened;
        long changed;
        final Set<String> headlines = new LinkedHashSet<>();
        final Set<String> services = new LinkedHashSet<>();
        final Set<Topic> topics = new LinkedHashSet<>();
        final Chain chain = new Chain();
        final Recoveries recoveries = new Recoveries();

        /** The statement of each headline that has one. */
        final Map<String, String> statements = new LinkedHashMap<>();

        /** The outcome for the services replaces the headlines that announce only their move or their error. */
        Report report() {
            var summary = recoveries.summary();
            var others = summary.isEmpty() || statements.isEmpty() ? headlines : statements.keySet();
            var title = Stream.concat(
                            summary.stream(),
                            others.stream().filter(line -> summary.isEmpty() || !line.endsWith("error state")))
                    .collect(Collectors.joining("; "));
            var opening = new Excerpt();
            statements.values().stream().flatMap(String::lines).forEach(opening::add);
            var outcome = recoveries.lines() + opening;
            return new Report(
                    Notification.of(firstEvent, time, title, (outcome.isEmpty() ? "" : outcome + "\n") + chain, topics),
                    recoveries.areAllRunning(),
                    recoveries.running());
        }
    }

    /** Returns whether any of the events mattered. */
    boolean receive(Timeline timeline, long now) {
        var known = Chain.index(timeline);
        boolean mattered = false;
        for (var entry : timeline.entries()) {
            var trigger = Optional.ofNullable(Trigger.of(entry.event()))
                    .or(() -> sequel(entry))
                    .orElse(null);
            var incident = trigger == null ? withService(entry.event()) : triggered(trigger, entry, now);
            if (incident != null) {
                incident.chain.add(entry, known);
                awaited.handOver(
                        entry.event().what().text("service"),
                        incident.recoveries,
                        entry.time().toEpochMilli());
                incident.recoveries.add(entry, known);
                incident.changed = now;
            }
            mattered |= trigger != null || incident != null;
        }
        return mattered;
    }

    /** Reports how the start of a service has ended, if the last message could not. */
    private Optional<Trigger> sequel(Timeline.Entry entry) {
        var event = entry.event();
        return awaited.origin(event.what().text("service"), entry.time().toEpochMilli())
                .filter(_ -> event.type().equals(EventTypes.SERVICE_STARTED)
                        || event.type().equals(EventTypes.SERVICE_FAILED))
                .map(Trigger::failover);
    }

    /** Returns the open incident that has moved the service of an event. */
    private @Nullable Incident withService(Event event) {
        var service = event.what().text("service");
        return open.values().stream()
                .filter(incident -> !service.isEmpty() && incident.services.contains(service))
                .findFirst()
                .orElse(null);
    }

    private @Nullable Incident triggered(Trigger trigger, Timeline.Entry entry, long now) {
        long time = entry.time().toEpochMilli();
        if (trigger.recurring() && isRepeat(trigger.headline(), time, now)) {
            return null;
        }
        var incident = withService(entry.event());
        if (incident == null) {
            incident = open.computeIfAbsent(trigger.subject(), _ -> new Incident());
        }
        if (incident.headlines.isEmpty()) {
            incident.firstEvent = entry.event().id();
            incident.time = time;
            incident.opened = now;
        }
        incident.headlines.remove(trigger.supersedes());
        incident.statements.remove(trigger.supersedes());
        incident.headlines.add(trigger.headline());
        if (!trigger.statement().isEmpty()) {
            incident.statements.put(trigger.headline(), trigger.statement());
        }
        incident.topics.add(trigger.topic());
        incident.services.add(entry.event().what().text("service"));
        return incident;
    }

    /** Compares the times of the events, because the record of the affected node arrives only when that node returns. */
    private boolean isRepeat(String headline, long time, long now) {
        recurring.values().removeIf(latest -> latest > now + RECURRENCE); // from a wrong clock
        var latest = recurring.get(headline);
        recurring.merge(headline, time, Math::max);
        return latest != null && time < latest + RECURRENCE;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Removes and returns the incidents that are due. One whose services are starting is not quiet. */
    List<Report> close(Policy policy, long now) {
        var due = open.values().stream()
                .filter(incident ->
                        (Policy.elapsed(policy.settle(), incident.changed, now) && !incident.recoveries.isStarting())
                                || Policy.elapsed(MAX_SETTLES * policy.settle(), incident.opened, now))
                .toList();
        open.values().removeAll(due);
        due.forEach(incident -> awaited.await(incident.recoveries, now));
        return due.stream().map(Incident::report).toList();
    }
}
