package org.quorate.config.readdress;

import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;

/** A cluster of three nodes on 10.0.0.N and 10.0.1.N. */
final class Samples {
    static final String ALL_MOVE = "n1 link0=10.5.0.1\nn2 link0=10.5.0.2\nn3 link0=10.5.0.3\n";
    static final String QDEVICE = "quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: net\n"
            + "net {\nhost: 10.0.0.9\nalgorithm: lms\n}\n}\n}\n";

    private Samples() {}

    static String text(long version) {
        var text = new StringBuilder(
                "# a comment\ntotem {\nversion: 2\ncluster_name: c\nconfig_version: " + version + "\n}\nnodelist {\n");
        for (int id = 1; id <= 3; id++) {
            text.append("node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: 10.0.0.%1$d\nring1_addr: 10.0.1.%1$d\n}\n"
                    .formatted(id));
        }
        return text + "}\n";
    }

    static ClusterConfig config(String text) {
        try {
            return ClusterConfig.parse(text, "corosync.conf");
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    static NewAddresses list(String text) {
        try {
            return NewAddresses.parse(text, "list");
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    static AddressEdit edit(String file, String list) {
        return AddressEdit.of(config(file), list(list), new MoveReport()).orElseThrow();
    }
}
