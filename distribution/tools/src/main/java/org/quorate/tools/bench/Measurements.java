package org.quorate.tools.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** The samples of a run, by series and metric ID. */
final class Measurements {
    private final Map<Series, Map<String, List<Double>>> samples = new EnumMap<>(Series.class);
    private final Map<String, String> notes = new HashMap<>();

    Measurements() {
        for (Series series : Series.values()) {
            samples.put(series, new HashMap<>());
        }
    }

    void add(Series series, String id, double value) {
        of(series).computeIfAbsent(id, _ -> new ArrayList<>()).add(value);
    }

    /** Sets the text shown instead of Quorate's result for all metrics with this ID prefix. */
    void note(String idPrefix, String why) {
        notes.put(idPrefix, why);
    }

    List<Double> samples(Series series, String id) {
        return List.copyOf(of(series).getOrDefault(id, List.of()));
    }

    OptionalDouble median(Series series, String id) {
        return Statistics.median(samples(series, id));
    }

    Optional<String> noteFor(String id) {
        return notes.entrySet().stream()
                .filter(note -> id.startsWith(note.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private Map<String, List<Double>> of(Series series) {
        return samples.getOrDefault(series, Map.of());
    }
}
