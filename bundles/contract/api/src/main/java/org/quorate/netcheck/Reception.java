package org.quorate.netcheck;

import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Describes where a node listens for a machine that runs a check against it.
 *
 * @param code the shared secret
 * @param places listening addresses by link number
 */
public record Reception(String code, Map<Integer, InetSocketAddress> places) {
    /** Copies the addresses. */
    public Reception {
        places = Map.copyOf(places);
    }

    @Override
    public String toString() {
        return "reception at " + places;
    }
}
