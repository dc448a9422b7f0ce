package org.quorate.ha.manager;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.config.Scheduling.Mode;

/** Chooses by load between the nodes that the rules allow. An instance serves one plan, and is not thread safe. */
public final class Scheduler {
    private final Scheduling scheduling;
    private final Supplier<Loads> source;
    private @Nullable Loads loads;

    /** Creates a scheduler that reads the loads at most once, and only if it has to choose. */
    public Scheduler(Scheduling scheduling, Supplier<Loads> source) {
        this.scheduling = scheduling;
        this.source = source;
    }

    /** Returns a scheduler that counts the services. */
    public static Scheduler basic() {
        return new Scheduler(Scheduling.DEFAULT, () -> Loads.UNKNOWN);
    }

    Scheduling scheduling() {
        return scheduling;
    }

    Loads loads() {
        if (loads == null) {
            loads = source.get();
        }
        return loads;
    }

    /**
     * Returns the best candidate; of several, the first. Services are counted if the size of this one or the capacity of a node is unknown.
     *
     * @param occupied by service that HA manages: the nodes on which it runs or is about to run
     */
    Optional<String> best(
            String service, List<String> candidates, Set<String> usable, Map<String, Set<String>> occupied) {
        if (candidates.size() < 2) {
            return candidates.stream().findFirst();
        }
        var guest = loads().guests().get(service);
        var now = utilization(usable, occupied).orElse(null);
        if (guest == null || now == null) {
            var counts = new HashMap<String, Integer>();
            withUnmanaged(occupied).values().stream()
                    .flatMap(Collection::stream)
                    .forEach(node -> counts.merge(node, 1, Integer::sum));
            return candidates.stream().min(Comparator.comparingInt(node -> counts.getOrDefault(node, 0)));
        }
        var alternatives = new ArrayList<Utilization>();
        candidates.forEach(node -> alternatives.add(now.plus(node, now.reserved(guest.size(), node))));
        return Optional.of(candidates.get(Utilization.best(alternatives)));
    }

    /** Returns the load of the nodes. A guest counts with its size unless it is part of a measurement. Empty in basic mode. */
    Optional<Utilization> utilization(Set<String> usable, Map<String, Set<String>> occupied) {
        boolean measured = scheduling.mode() == Mode.DYNAMIC;
        var total = scheduling.mode() == Mode.BASIC
                ? null
                : Utilization.of(usable, loads(), measured).orElse(null);
        if (total == null) {
            return Optional.empty();
        }
        for (var service : withUnmanaged(occupied).entrySet()) {
            var guest = loads().guests().get(service.getKey());
            for (var node : service.getValue()) {
                if (guest != null
                        && !(measured && guest.running() && guest.node().equals(node))) {
                    total = total.plus(node, total.reserved(guest.size(), node));
                }
            }
        }
        return Optional.of(total);
    }

    private Map<String, Set<String>> withUnmanaged(Map<String, Set<String>> occupied) {
        var all = new TreeMap<>(occupied);
        loads().guests().forEach((id, guest) -> {
            if (guest.running()) {
                all.putIfAbsent(id, Set.of(guest.node()));
            }
        });
        return all;
    }
}
