package org.quorate.ha.manager;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where each service is to be, by its id.
 *
 * @param maintenance nodes that are to have none
 * @param disarm empty while HA is armed
 */
public record Plan(SortedMap<String, Assignment> services, Set<String> maintenance, Optional<Disarm> disarm) {
    /** Before anybody has made one. */
    public static final Plan NONE = new Plan(new TreeMap<>(), Set.of());

    /** Takes copies. */
    public Plan {
        services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
        maintenance = Collections.unmodifiableSet(new TreeSet<>(maintenance));
    }

    /** Creates a plan of armed HA. */
    public Plan(SortedMap<String, Assignment> services, Set<String> maintenance) {
        this(services, maintenance, Optional.empty());
    }

    Plan with(SortedMap<String, Assignment> next) {
        return new Plan(next, maintenance, disarm);
    }

    Plan with(Disarm next) {
        return new Plan(services, maintenance, Optional.of(next));
    }

    /** Returns whether the services are suspended, so that the nodes may stop their watchdogs. */
    public boolean isDisarmed() {
        return disarm.filter(Disarm::effective).isPresent();
    }

    Assignment of(String service) {
        return services.getOrDefault(service, Assignment.NEW);
    }
}
