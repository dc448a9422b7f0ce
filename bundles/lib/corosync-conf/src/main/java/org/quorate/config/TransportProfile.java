package org.quorate.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a transport changes the meaning of {@code corosync.conf}. The file format defines this, so it does not depend on installed bundles.
 *
 * @param name the value of {@code totem.transport}
 * @param traits empty for a transport from a plugin, which is validated as unicast with optional links
 */
record TransportProfile(String name, Set<Trait> traits) {
    enum Trait {
        /** Always uses the link layer. Other transports use it only for encryption or several links, which corosync rejects. */
        LINKS,
        /** Sends by multicast or broadcast, and can therefore find its members without a nodelist. */
        MULTICAST,
        /** Corosync implements the transport too. */
        COROSYNC
    }

    private static final Properties FORMAT = readFormat();

    private static final List<TransportProfile> BUILT_IN = values("names")
            .map(name -> new TransportProfile(
                    name, values(name + ".traits").map(Trait::valueOf).collect(Collectors.toUnmodifiableSet())))
            .toList();

    /** The default with a nodelist or with encryption. */
    static final TransportProfile DEFAULT = of(FORMAT.getProperty("default"));

    /** The default of corosync 2 files without a nodelist. */
    static final TransportProfile MULTICAST_DEFAULT = of(FORMAT.getProperty("default.without.nodelist"));

    private static Properties readFormat() {
        try (var in = TransportProfile.class.getResourceAsStream("corosync-transports.properties")) {
            var format = new Properties();
            format.load(in);
            return format;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> values(String key) {
        return Stream.of(FORMAT.getProperty(key).split(", "));
    }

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
        return traits.contains(Trait.LINKS);
    }

    /** Returns whether frames go through the link layer with these options. */
    boolean usesLinks(boolean encrypted, int links) {
        return alwaysUsesLinks() || encrypted || links > 1;
    }

    boolean usesMulticast() {
        return traits.contains(Trait.MULTICAST);
    }

    boolean existsInCorosync() {
        return traits.contains(Trait.COROSYNC);
    }
}
