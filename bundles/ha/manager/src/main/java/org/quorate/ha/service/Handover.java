package org.quorate.ha.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Passes the absences of nodes to the next HA service in this process. Without them, a node that has just failed would count as never
 * seen, and be fenced only after the startup delay.
 */
record Handover(ProcessMemory memory) {
    private static final String KEY = "absences";

    /** After a longer pause, a node may have returned and failed again unnoticed. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** Saves, by node, since when it is absent. */
    void save(Map<String, Long> sinceNanos, long nowNanos) {
        memory.put(
                KEY,
                sinceNanos.entrySet().stream()
                        .map(node -> "\n" + node.getValue() + " " + node.getKey())
                        .collect(Collectors.joining("", Long.toString(nowNanos), "")));
    }

    /** Returns what was saved, once. */
    Map<String, Long> take(long nowNanos) {
        var lines = memory.take(KEY).orElse("").lines().toList();
        var sinceNanos = new HashMap<String, Long>();
        if (!lines.isEmpty() && nowNanos - Long.parseLong(lines.getFirst()) <= MAX_AGE.toNanos()) {
            lines.stream()
                    .skip(1)
                    .map(line -> line.split(" ", 2))
                    .forEach(words -> sinceNanos.put(words[1], Long.parseLong(words[0])));
        }
        return sinceNanos;
    }
}
