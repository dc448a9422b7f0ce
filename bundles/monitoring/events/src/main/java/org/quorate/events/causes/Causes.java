package org.quorate.events.causes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;

/** Infers the causes of events. Events of different nodes are matched by ring and file system version, not by their order in time. */
public final class Causes {
    /** The types, or their leading words, that inference and ordering need. */
    public static final Set<String> TYPES = Set.of(
            "node", "link", "member", "membership", "quorum", "fence", "watchdog", "ha", "service", "config", "events");

    private final Map<String, String> causes = new HashMap<>();
    private final Map<String, List<Event>> byType = new HashMap<>();

    private Causes() {}

    /**
     * Returns the id of the cause by the id of the effect. A recorded cause takes precedence.
     *
     * @param logs the events of each node, in the order of recording
     */
    public static Map<String, String> of(Collection<List<Event>> logs) {
        var inference = new Causes();
        logs.forEach(inference::withinNode);
        inference.lossesByFencing();
        inference.recoveries();
        inference.operations();
        return inference.causes;
    }

    private void withinNode(List<Event> log) {
        var node = new NodeCauses();
        for (var event : log) {
            byType.computeIfAbsent(event.type(), _ -> new ArrayList<>()).add(event);
            var inferred = node.next(event);
            if (!event.what().cause().isEmpty()) {
                causes.put(event.id(), event.what().cause());
            } else if (inferred != null) {
                causes.put(event.id(), inferred.id());
            }
        }
    }

    private Stream<Event> all(String... types) {
        return Stream.of(types).flatMap(type -> byType.getOrDefault(type, List.of()).stream());
    }

    /** A member that was powered off drops out of the ring in which the fencing began. */
    private void lossesByFencing() {
        var poweredOff = all(EventTypes.FENCE_CONFIRMED)
                .filter(event -> event.what().text("evidence").equals("power")
                        && !event.what().text("action").equals("on"))
                .map(event -> event.what().cause())
                .collect(Collectors.toSet());
        var started = new HashMap<String, Event>();
        all(EventTypes.FENCE_STARTED)
                .filter(event -> poweredOff.contains(event.id())
                        && event.what().text("member").equals("true"))
                .forEach(event -> started.putIfAbsent(event.what().text("target") + " " + event.view(), event));
        all(EventTypes.MEMBER_LOST).forEach(loss -> {
            var fencing =
                    started.get(loss.what().text("peer") + " " + loss.what().text("last_view"));
            // A failed link remains the cause, because it may have failed before the fencing began.
            if (fencing != null) {
                causes.putIfAbsent(loss.id(), fencing.id());
            }
        });
    }

    /** The master names the proof on which it relied. */
    private void recoveries() {
        var proofs = new HashMap<String, Event>();
        all(EventTypes.FENCE_CONFIRMED)
                .forEach(event -> proofs.putIfAbsent(
                        event.what().text("target") + " " + event.what().text("proof"), event));
        all(EventTypes.HA_RECOVERED).forEach(event -> {
            var proof =
                    proofs.get(event.what().text("from") + " " + event.what().text("proof"));
            if (proof != null) {
                causes.putIfAbsent(event.id(), proof.id());
            }
        });
    }

    /** A move causes the next operation on its source, if that is a stop, and the next one on its destination, if that is a start. */
    private void operations() {
        // A decision has the version before the plan was written, so an operation with the same version preceded it.
        var ordered = all(
                        EventTypes.SERVICE_STARTED,
                        EventTypes.SERVICE_STOPPED,
                        EventTypes.SERVICE_FAILED,
                        EventTypes.HA_RECOVERED,
                        EventTypes.HA_MOVED)
                .filter(event -> event.what().number("seq", 0) > 0)
                .sorted(Comparator.<Event>comparingLong(event -> event.what().number("seq", 0))
                        .thenComparing(Causes::isMove)
                        .thenComparingLong(Event::clock))
                .toList();
        var moves = new HashMap<String, Move>();
        for (var event : ordered) {
            var service = event.what().text("service");
            var move = moves.get(service);
            if (isMove(event)) {
                moves.put(service, new Move(event, new HashSet<>()));
            } else if (move != null && move.followed().add(event.node()) && move.explains(event)) {
                causes.putIfAbsent(event.id(), move.decision().id());
            }
        }
    }

    private static boolean isMove(Event event) {
        return event.type().startsWith("ha.");
    }

    /** A decision, and the nodes that have operated on the service since. */
    private record Move(Event decision, Set<String> followed) {
        boolean explains(Event event) {
            var operation = switch (event.type()) {
                case EventTypes.SERVICE_STARTED -> "start";
                case EventTypes.SERVICE_STOPPED -> "stop";
                default -> event.what().text("operation");
            };
            // In a later ring, a master whose events are missing may have made another decision.
            return event.view() == decision.view()
                    && switch (operation) {
                        case "start" -> event.node().equals(decision.what().text("to"));
                        case "stop" -> event.node().equals(decision.what().text("from"));
                        default -> false;
                    };
        }
    }
}
