package org.quorate.config.cmap;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Counters from where they were cleared: they themselves count from the start of the node, for all who look at them. */
final class ClearedCounters {
    private final Map<String, CmapValue> before = new ConcurrentHashMap<>();

    /** @param what {@code totem}, {@code knet} or {@code all}; of anything else nothing is counted here */
    void clear(String what, SortedMap<String, CmapValue> now) {
        now.forEach((key, value) -> {
            var part = key.startsWith("stats.knet.") ? "knet" : "totem";
            if (isCounter(key, value) && (what.equals(part) || what.equals("all"))) {
                before.put(key, value);
            }
        });
    }

    SortedMap<String, CmapValue> since(SortedMap<String, CmapValue> now) {
        var since = new TreeMap<>(now);
        before.forEach((key, old) -> since.computeIfPresent(key, (_, value) -> {
            long more = Long.parseLong(value.text()) - Long.parseLong(old.text());
            return more < 0 ? value : new CmapValue(value.type(), Long.toString(more)); // below: it was begun anew
        }));
        return since;
    }

    /** What is measured is of 8 or 32 bits. */
    private static boolean isCounter(String key, CmapValue value) {
        return value.type().equals("u64") || key.endsWith(".down_count");
    }
}
