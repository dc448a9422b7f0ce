package org.quorate.integration.surface;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A fact of a recording that a later distribution lacks or has changed. An added fact is not a difference. */
record Difference(String file, String key, String fact, String before, String after) {
    private static final String MISSING = "missing";
    private static final String ENTRY = "entry";

    static List<Difference> between(Recording earlier, Recording later) {
        var differences = new ArrayList<Difference>();
        for (var file : earlier.files()) {
            earlier.entries(file).forEach((key, facts) -> {
                var now = later.entries(file).get(key);
                differences.addAll(
                        now == null
                                ? List.of(new Difference(file, key, ENTRY, "", MISSING))
                                : between(file, key, facts, now));
            });
        }
        return differences;
    }

    private static List<Difference> between(
            String file, String key, Map<String, String> earlier, Map<String, String> later) {
        var differences = new ArrayList<Difference>();
        var names = new ArrayList<>(new TreeMap<>(earlier).keySet());
        if (names.remove(Recording.STATUS)) {
            names.addFirst(Recording.STATUS);
        }
        for (var name : names) {
            var before = earlier.getOrDefault(name, MISSING);
            var after = later.getOrDefault(name, MISSING);
            boolean compatible = before.equals(after) || (before.equals(Shape.NULL) && later.containsKey(name));
            var difference = new Difference(file, key, name, before, after);
            if (!compatible && differences.stream().noneMatch(known -> known.includes(difference))) {
                differences.add(difference);
            }
        }
        return differences;
    }

    /** Returns whether the other difference concerns the same fact, or one that depends on it. Every field depends on the status. */
    boolean includes(Difference other) {
        return file.equals(other.file)
                && key.equals(other.key)
                && (fact.equals(Recording.STATUS)
                        || other.fact.equals(fact)
                        || other.fact.startsWith(fact + ".")
                        || other.fact.startsWith(fact + "["));
    }

    /** Returns the text that the patterns of corrections are matched against. */
    @Override
    public String toString() {
        return key + " => " + (fact + " " + before).strip() + " -> " + after;
    }
}
