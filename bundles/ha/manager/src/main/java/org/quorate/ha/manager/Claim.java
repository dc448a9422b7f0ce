package org.quorate.ha.manager;

import java.util.Map;

/**
 * That a node may run a service, if no older claim of the service is there.
 *
 * @param node its name
 * @param boot id of the boot since which it may; nothing that ran before another one runs still
 * @param version of the tree when it was made
 * @param options with which the service is started, and stopped, whatever is configured meanwhile
 */
public record Claim(String node, String boot, long version, Map<String, String> options) {
    /** Takes a copy of the options. */
    public Claim {
        options = Map.copyOf(options);
    }

    /** Whether it is that of a node since that boot. */
    public boolean isOf(Place place) {
        return node.equals(place.node()) && boot.equals(place.boot());
    }
}
