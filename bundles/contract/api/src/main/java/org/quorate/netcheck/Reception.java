package org.quorate.netcheck;

import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Where a node listens for a machine that wants to measure with it.
 *
 * @param code that both know; a secret
 * @param places by number of the link
 */
public record Reception(String code, Map<Integer, InetSocketAddress> places) {
    /** Takes a copy of the places. */
    public Reception {
        places = Map.copyOf(places);
    }

    @Override
    public String toString() {
        return "reception at " + places;
    }
}
