package org.quorate.ha.manager;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where each service is to be, by its id.
 *
 * @param maintenance nodes that are to have none
 */
public record Plan(SortedMap<String, Assignment> services, Set<String> maintenance) {
    /** Before anybody has made one. */
    public static final Plan NONE = new Plan(new TreeMap<>(), Set.of());

    /** Takes copies. */
    public Plan {
        services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
        maintenance = Collections.unmodifiableSet(new TreeSet<>(maintenance));
    }

    Assignment of(String service) {
        return services.getOrDefault(service, Assignment.NEW);
    }
}
