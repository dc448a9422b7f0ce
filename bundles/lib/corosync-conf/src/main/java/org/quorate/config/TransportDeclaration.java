package org.quorate.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One transport capability from a manifest. An absent attribute sets no limit.
 *
 * @param source the JAR or bundle, for messages
 */
record TransportDeclaration(String source, Map<String, String> attributes) {
    /** A key of the {@code totem} section that the transport cannot honor. */
    record Violation(String key, String message, String nextStep) {}

    String name() {
        return attributes.getOrDefault("name", "");
    }

    /**
     * Returns what a configuration needs beyond this declaration.
     *
     * @param links the link numbers in the nodelist
     * @param encryptionKey the key that turns encryption on, if any does
     */
    List<Violation> violations(Collection<Integer> links, Optional<String> encryptionKey, boolean compressed) {
        String maxLinks = attributes.getOrDefault("maxLinks", "8");
        String encryption = attributes.getOrDefault("encryption", "true");
        String compression = attributes.getOrDefault("compression", "true");
        if (!maxLinks.matches("[1-8]") || !encryption.matches("true|false") || !compression.matches("true|false")) {
            return List.of(
                    new Violation(
                            "transport",
                            "has an invalid declaration in " + source,
                            "correct the bundle: maxLinks must be from 1 to 8, and encryption and compression must be true or false"));
        }
        var violations = new ArrayList<Violation>();
        int highest = Integer.parseInt(maxLinks) - 1;
        for (int link : links) {
            if (link > highest) {
                violations.add(new Violation(
                        "transport",
                        "supports only " + (highest == 0 ? "link 0" : "links 0 to " + highest) + ", as " + source
                                + " declares",
                        "remove ring" + link + "_addr from all nodes, or choose another transport"));
            }
        }
        if (encryptionKey.isPresent() && encryption.equals("false")) {
            violations.add(unsupported(encryptionKey.get(), "encryption"));
        }
        if (compressed && compression.equals("false")) {
            violations.add(unsupported("knet_compression_model", "compression"));
        }
        return violations;
    }

    private Violation unsupported(String key, String feature) {
        return new Violation(
                key,
                "needs " + feature + ", which transport " + name() + " of " + source + " does not support",
                "choose another transport, or turn " + feature + " off");
    }
}
