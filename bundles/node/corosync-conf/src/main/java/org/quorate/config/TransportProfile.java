package org.quorate.config;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a transport supports. Validation asks for these capabilities and does not compare transport names.
 *
 * @param name the value of {@code totem.transport}
 * @param capabilities empty for a transport from a plugin, which is validated as unicast with optional links
 */
record TransportProfile(String name, Set<Capability> capabilities) {
    enum Capability {
        /** Always uses the link layer. Other transports use it only for encryption or several links, which corosync rejects. */
        LINKS,
        /** Sends by multicast or broadcast, and can therefore find its members without a nodelist. */
        MULTICAST,
        /** Corosync implements the transport too. */
        COROSYNC
    }

    /** The default with a nodelist or with encryption. */
    static final TransportProfile DEFAULT = new TransportProfile("knet", Set.of(Capability.LINKS, Capability.COROSYNC));

    /** The default of corosync 2 files without a nodelist. */
    static final TransportProfile MULTICAST_DEFAULT =
            new TransportProfile("udp", Set.of(Capability.MULTICAST, Capability.COROSYNC));

    private static final List<TransportProfile> BUILT_IN =
            List.of(DEFAULT, new TransportProfile("udpu", Set.of(Capability.COROSYNC)), MULTICAST_DEFAULT);

    static TransportProfile of(String name) {
        return BUILT_IN.stream()
                .filter(profile -> profile.name().equals(name))
                .findFirst()
                .orElseGet(() -> new TransportProfile(name, Set.of()));
    }

    /** Returns the names of the built-in transports, separated by commas. */
    static String builtInNames() {
        return BUILT_IN.stream().map(TransportProfile::name).collect(Collectors.joining(", "));
    }

    boolean alwaysUsesLinks() {
        return capabilities.contains(Capability.LINKS);
    }

    /** Returns whether frames go through the link layer with these options. */
    boolean usesLinks(boolean encrypted, int links) {
        return alwaysUsesLinks() || encrypted || links > 1;
    }

    boolean usesMulticast() {
        return capabilities.contains(Capability.MULTICAST);
    }

    boolean existsInCorosync() {
        return capabilities.contains(Capability.COROSYNC);
    }
}
