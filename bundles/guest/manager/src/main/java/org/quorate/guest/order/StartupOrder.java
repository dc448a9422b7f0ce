package org.quorate.guest.order;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Arranges guests in groups. A group finishes before the next one begins.
 *
 * @param <G> identifies a guest
 * @param withinGroup the order in which the guests of one group start
 */
public record StartupOrder<G>(Map<G, Startup> guests, Comparator<G> withinGroup) {
    /** Returns the groups by ascending {@code order}. */
    public List<List<G>> start() {
        var groups = new TreeMap<Long, List<G>>();
        guests.forEach((guest, startup) ->
                groups.computeIfAbsent(startup.order(), _ -> new ArrayList<>()).add(guest));
        return groups.values().stream()
                .map(group -> group.stream().sorted(withinGroup).toList())
                .toList();
    }

    /** Returns the exact reverse of {@link #start}. */
    public List<List<G>> stop() {
        return start().reversed().stream().map(List::reversed).toList();
    }
}
