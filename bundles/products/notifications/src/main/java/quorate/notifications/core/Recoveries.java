package quorate.notifications.core;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.events.EventTypes;
import org.quorate.events.Timeline;

/** What has become of the services of an incident. Part of the stored {@link Ledger}. */
final class Recoveries {
    private static final int MAX_LINES = 10;
    private static final long MAX_WAIT = Duration.ofHours(1).toMillis();
    private static final long UNKNOWN = -1;

    /** The state of a service, from the worst to the best. */
    private enum State {
        ERROR("is in the error state", "are in the error state"),
        FAILED("has failed", "have failed"),
        STOPPED("was stopped", "were stopped"),
        STARTING("is still starting", "are still starting"),
        RUNNING("runs", "run");

        final String singular;
        final String plural;

        State(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }
    }

    /**
     * The last that is known of a service.
     *
     * @param since when the cluster noticed the failure; {@link #UNKNOWN} if no event shows that
     * @param time of the last event
     */
    private record Service(String id, State state, String from, String node, String reason, long since, long time) {
        Service with(State next, String why, long when) {
            return new Service(id, next, from, node, why, since, when);
        }

        String describe() {
            return id + " " + state.singular + (state == State.ERROR ? "" : " on " + node) + again();
        }

        String again() {
            return state != State.RUNNING
                    ? ""
                    : since == UNKNOWN ? " again" : " again, after " + Excerpt.duration(time - since);
        }
    }

    private final Map<String, Service> services = new LinkedHashMap<>();

    /** Takes an event of the incident. */
    void add(Timeline.Entry entry, Map<String, Timeline.Entry> known) {
        var event = entry.event();
        var what = event.what();
        var id = what.text("service");
        if (id.isEmpty()) {
            return;
        }
        long time = entry.time().toEpochMilli();
        var last = services.get(id);
        switch (event.type()) {
            case EventTypes.HA_RECOVERED, EventTypes.HA_MOVED -> {
                if (last != null
                        && event.type().equals(EventTypes.HA_MOVED)
                        && what.reason().isEmpty()) {
                    return; // a planned move, such as a failback, does not change the outcome
                }
                long since = last == null || last.state == State.RUNNING ? noticed(entry, known) : last.since;
                services.put(id, new Service(id, State.STARTING, what.text("from"), what.text("to"), "", since, time));
            }
            case EventTypes.HA_ERROR ->
                services.put(id, new Service(id, State.ERROR, "", "", what.reason(), UNKNOWN, time));
            default -> {
                if (last != null && last.state != State.ERROR) {
                    services.put(id, operated(last, entry));
                }
            }
        }
    }

    private static Service operated(Service last, Timeline.Entry entry) {
        var event = entry.event();
        long time = entry.time().toEpochMilli();
        if (event.type().equals(EventTypes.SERVICE_STARTED)) {
            // After a planned move, the outage is not known.
            return new Service(
                    last.id,
                    State.RUNNING,
                    last.from,
                    event.node(),
                    "",
                    last.state == State.RUNNING || last.state == State.STOPPED ? UNKNOWN : last.since,
                    time);
        }
        if (!event.node().equals(last.node)) {
            return last;
        }
        if (event.type().equals(EventTypes.SERVICE_FAILED)) {
            return last.with(State.FAILED, event.what().reason(), time);
        }
        // A service is also stopped after it has failed, and before it is started.
        return last.state == State.RUNNING ? last.with(State.STOPPED, "", time) : last;
    }

    /** Returns the time of the first cause of a move. */
    private static long noticed(Timeline.Entry move, Map<String, Timeline.Entry> known) {
        long time = move.time().toEpochMilli();
        long waiting = time - move.event().what().number(EventTypes.DURATION, 0);
        long first =
                Math.min(waiting, Chain.causes(move, known).getFirst().time().toEpochMilli());
        return first == time ? UNKNOWN : first;
    }

    /** Returns whether a service has been given a node, but has not started yet. */
    boolean isStarting() {
        return services.values().stream().anyMatch(service -> service.state == State.STARTING);
    }

    /** Returns whether there are services, and all run. */
    boolean areAllRunning() {
        return !services.isEmpty() && services.values().stream().allMatch(service -> service.state == State.RUNNING);
    }

    /** Returns the services that run again. */
    List<String> running() {
        return services.values().stream()
                .filter(service -> service.state == State.RUNNING)
                .map(Service::id)
                .toList();
    }

    /** Keeps the services of a reported incident that do not run yet, for an hour. */
    void await(Recoveries reported, long now) {
        services.values().removeIf(service -> Policy.elapsed(MAX_WAIT, service.time, now));
        reported.services.values().stream()
                .filter(service -> service.state == State.STARTING)
                .forEach(service -> services.put(service.id, service));
    }

    /** Returns the node that an awaited service has left. */
    Optional<String> origin(String service, long time) {
        return Optional.ofNullable(services.get(service))
                .filter(known -> !Policy.elapsed(MAX_WAIT, known.time, time))
                .map(Service::from);
    }

    /** Passes a service on to a new incident, if it is awaited. */
    void handOver(String service, Recoveries incident, long time) {
        var known = services.remove(service);
        if (known != null && !Policy.elapsed(MAX_WAIT, known.time, time)) {
            incident.services.put(service, known);
        }
    }

    private List<Service> worstFirst() {
        return services.values().stream()
                .sorted(Comparator.comparing(Service::state).thenComparingLong(service -> service.since - service.time))
                .toList();
    }

    /** Describes the services in the worst state, for a title; empty if there are none. */
    Optional<String> summary() {
        var all = worstFirst();
        return all.stream().findFirst().map(worst -> {
            long alike =
                    all.stream().filter(service -> service.state == worst.state).count();
            return alike == 1 ? worst.describe() : alike + " services " + worst.state.plural + worst.again();
        });
    }

    /** Returns a line for each of the first services. */
    String lines() {
        var text = new Excerpt();
        var all = worstFirst();
        all.stream()
                .limit(MAX_LINES)
                .forEach(service ->
                        text.add(service.describe() + (service.reason.isEmpty() ? "." : ": " + service.reason)));
        if (all.size() > MAX_LINES) {
            text.add("For the " + (all.size() - MAX_LINES) + " other services, run 'quorate ha status'.");
        }
        return text.toString();
    }
}
