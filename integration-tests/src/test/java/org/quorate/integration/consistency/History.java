package org.quorate.integration.consistency;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** What all clients have asked for and heard, by the object that it was about. Thread safe. */
final class History {
    private final Map<String, ConcurrentLinkedQueue<Call>> calls = new ConcurrentHashMap<>();
    private final Map<String, ConcurrentLinkedQueue<Sighting>> sightings = new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    void add(String object, Call call) {
        calls.computeIfAbsent(object, _ -> new ConcurrentLinkedQueue<>()).add(call);
    }

    void add(String file, Sighting sighting) {
        sightings.computeIfAbsent(file, _ -> new ConcurrentLinkedQueue<>()).add(sighting);
    }

    /** A content that was refused, so that nobody may ever see it. */
    void refused(String content) {
        refused.add(content);
    }

    /** Those that somebody has read or written. */
    Set<String> files() {
        return Set.copyOf(sightings.keySet());
    }

    int size() {
        return calls.values().stream().mapToInt(ConcurrentLinkedQueue::size).sum();
    }

    long acknowledgedChanges() {
        return calls.values().stream()
                .flatMap(ConcurrentLinkedQueue::stream)
                .filter(call -> call.answered() && call.after() != null)
                .count();
    }

    /**
     * Everything that breaks a promise, in words.
     *
     * @param initial what an object is before anybody has changed it, by the beginning of its name
     */
    List<String> violations(Map<String, String> initial) {
        var found = new ArrayList<String>();
        new TreeMap<>(calls).forEach((object, all) -> {
            var first = initial.entrySet().stream()
                    .filter(entry -> object.startsWith(entry.getKey()))
                    .findFirst()
                    .orElseThrow()
                    .getValue();
            Linearizability.violation(first, List.copyOf(all)).ifPresent(why -> found.add(object + ": " + why));
        });
        new TreeMap<>(sightings).forEach((file, all) -> {
            var circle = OneOrder.violation(List.copyOf(all));
            if (!circle.isEmpty()) {
                found.add(file + ": nodes have shown these in different orders, or an older one again: " + circle);
            }
            all.stream()
                    .filter(sighting -> refused.contains(sighting.value()))
                    .forEach(sighting -> found.add(file + ": was refused, and seen: " + sighting));
        });
        return found;
    }

    /** All that is known of an object, by time, for people: the calls, and behind them what each node showed. */
    List<String> of(String object) {
        var called = calls.getOrDefault(object, new ConcurrentLinkedQueue<>()).stream()
                .sorted(Comparator.comparingLong(Call::beganNanos))
                .map(call -> "%.3f-%s %s"
                        .formatted(
                                call.beganNanos() / 1e9,
                                call.answered() ? "%.3f".formatted(call.endedNanos() / 1e9) : "?",
                                call.text()));
        var shown = sightings.getOrDefault(object, new ConcurrentLinkedQueue<>()).stream()
                .sorted(Comparator.comparing(Sighting::node).thenComparingLong(Sighting::beganNanos))
                .map(one -> "%s showed %.3f-%.3f %s"
                        .formatted(one.node(), one.beganNanos() / 1e9, one.endedNanos() / 1e9, one.value()));
        return Stream.concat(called, shown).toList();
    }
}
