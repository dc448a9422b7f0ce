package quorate.notifications.core;

import static org.quorate.health.Severity.CRITICAL;
import static org.quorate.health.Severity.INFO;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.events.Severity;
import org.quorate.health.ClusterFinding;

/** Decides which findings of {@code quorate doctor} are new. A finding in which only numbers have changed is not. */
final class Findings {
    private static final int MAX_TITLE_CHARS = 140;
    private static final Pattern NUMBER = Pattern.compile("(?<![\\p{L}\\d])(?<!\\p{L}-)\\d[\\d.:TZ]*");

    /** The node of each finding that was reported, by its key; empty for a finding of the cluster. */
    private final Map<String, String> reported = new TreeMap<>();

    /** Since when an unreported finding has been present, or a reported one absent. A new leader starts these timers again. */
    private final transient Map<String, Long> since = new HashMap<>();

    private final transient Map<String, Sighting> present = new LinkedHashMap<>();

    /** A finding on one node. Its shape is the same for all findings that differ only in numbers. */
    private record Sighting(String shape, String node, boolean offline, ClusterFinding entry) {
        Topic topic() {
            return new Topic(
                    "health", entry.finding().severity() == CRITICAL ? Severity.ERROR : Severity.WARNING, node, "");
        }
    }

    /**
     * New findings, the most severe first.
     *
     * @param critical the first critical finding that is not merely about a node that is offline
     */
    record News(List<ClusterFinding> entries, Optional<String> critical, List<Topic> topics) {
        String lines() {
            var lines = new Excerpt();
            for (var entry : entries) {
                lines.add(entry.finding().severity() + " " + headline(entry));
                lines.add("  Remedy: " + entry.finding().remedy());
            }
            return lines.toString();
        }

        /** Returns a message of their own. */
        Notification message(long now) {
            var worst = headline(entries.getFirst());
            var title = entries.size() == 1
                    ? worst
                    : Excerpt.oneLine(worst, MAX_TITLE_CHARS) + " (and " + (entries.size() - 1) + " more)";
            return Notification.of(
                    now + title, now, title, lines() + "\nRun 'quorate doctor' for all current findings.\n", topics);
        }
    }

    /** Compares the findings with the reported ones. The findings of an offline node are unknown, and so are not forgotten. */
    void observe(List<ClusterFinding> findings, Set<String> offline, Policy policy, long now) {
        present.clear();
        var counts = new HashMap<String, Integer>();
        findings.stream().filter(entry -> entry.finding().severity() != INFO).forEach(entry -> {
            for (var node : entry.nodes().isEmpty() ? List.of("") : entry.nodes()) {
                var shape = String.join(
                        " ",
                        node,
                        entry.check(),
                        entry.finding().severity().name(),
                        NUMBER.matcher(entry.finding().message()).replaceAll("#"));
                present.put(
                        Notification.idOf(shape + counts.merge(shape, 1, Integer::sum)),
                        new Sighting(shape, node, offline.contains(node), entry));
            }
        });
        var changing = Stream.concat(present.keySet().stream(), reported.keySet().stream())
                .filter(key -> present.containsKey(key) != reported.containsKey(key))
                .filter(key -> !offline.contains(reported.getOrDefault(key, "")))
                .collect(Collectors.toSet());
        since.keySet().retainAll(changing);
        for (var key : changing) {
            if (Policy.elapsed(policy.dwell(), since.computeIfAbsent(key, _ -> now), now)
                    && reported.remove(key) != null) {
                since.remove(key);
            }
        }
    }

    /** Returns whether a new finding has lasted long enough for a message of its own. */
    boolean isDue(Policy policy, long now) {
        return since.entrySet().stream()
                .anyMatch(timer ->
                        present.containsKey(timer.getKey()) && Policy.elapsed(policy.dwell(), timer.getValue(), now));
    }

    /**
     * Returns the new findings, which then count as reported.
     *
     * @param recovered the services that run again; findings are polled, so those about them can be outdated, and must last
     */
    Optional<News> take(List<String> recovered) {
        var shapes = new HashSet<String>();
        present.forEach((key, sighting) -> {
            var message = sighting.entry().finding().message();
            if (recovered.stream().noneMatch(service -> message.startsWith("service " + service + " "))
                    && reported.put(key, sighting.node()) == null) {
                since.remove(key);
                shapes.add(sighting.shape());
            }
        });
        var fresh = present.values().stream()
                .filter(sighting -> shapes.contains(sighting.shape()))
                .sorted(Comparator.comparing(
                        sighting -> sighting.entry().finding().severity() != CRITICAL))
                .toList();
        var critical = fresh.stream()
                .filter(sighting -> sighting.entry().finding().severity() == CRITICAL && !sighting.offline())
                .findFirst()
                .map(sighting -> headline(sighting.entry()));
        return fresh.isEmpty()
                ? Optional.empty()
                : Optional.of(new News(
                        fresh.stream().map(Sighting::entry).distinct().toList(),
                        critical,
                        fresh.stream().map(Sighting::topic).toList()));
    }

    private static String headline(ClusterFinding entry) {
        return entry.check() + (entry.nodes().isEmpty() ? "" : " on " + String.join(", ", entry.nodes())) + ": "
                + entry.finding().message();
    }
}
