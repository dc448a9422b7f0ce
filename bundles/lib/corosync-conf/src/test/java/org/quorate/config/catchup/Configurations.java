package org.quorate.config.catchup;

import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;

/** Builds encrypted configurations. */
final class Configurations {
    private Configurations() {}

    static String node(String name, int id, String address) {
        return "node {\nname: %s\nnodeid: %d\nring0_addr: %s\n}\n".formatted(name, id, address);
    }

    static String text(long version, String nodes) {
        return "totem {\nversion: 2\ncluster_name: c\nsecauth: on\nconfig_version: %d\n}\nnodelist {\n%s}\n"
                .formatted(version, nodes);
    }

    static ClusterConfig parse(long version, String nodes) {
        try {
            return ClusterConfig.parse(text(version, nodes), "own");
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    static Offer offer(boolean quorate, long version, String nodes) {
        return new Offer("n1", quorate, version, text(version, nodes));
    }
}
