package org.quorate.ha.manager;

import java.util.Map;
import java.util.Set;

/**
 * The guests among the services.
 *
 * @param guests by service
 * @param evacuated nodes that are or were shut down with {@code shutdown_policy=migrate}; they count as in maintenance
 */
public record Sites(Map<String, Site> guests, Set<String> evacuated) {
    /** Of a cluster without guests. */
    public static final Sites NONE = new Sites(Map.of(), Set.of());

    /** Takes copies. */
    public Sites {
        guests = Map.copyOf(guests);
        evacuated = Set.copyOf(evacuated);
    }

    /** Returns why a service cannot go to each node that is ruled out; empty for a service that is no guest. */
    public Map<String, String> obstacles(String service) {
        var site = guests.get(service);
        return site == null ? Map.of() : site.obstacles();
    }
}
