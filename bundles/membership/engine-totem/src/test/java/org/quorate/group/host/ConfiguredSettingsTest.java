package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.node.lifecycle.NodeLifecycle;

class ConfiguredSettingsTest {
    @ParameterizedTest
    @CsvSource({"ACTIVE, 1", "PROXMOX, 0"})
    void aKeyThatOthersCanReadIsLoggedExceptBelowProxmox(NodeLifecycle.Mode mode, int warnings, @TempDir Path directory)
            throws Exception {
        var file = Files.writeString(directory.resolve("corosync.conf"), """
                totem {
                  version: 2
                  cluster_name: one
                  secauth: on
                }
                nodelist {
                  node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                  }
                }
                """);
        var key = Files.writeString(directory.resolve("authkey"), "k".repeat(256));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        var logged = new ArrayList<String>();
        var logger = Logger.getLogger(ConfiguredSettings.class.getName());
        logger.setFilter(entry -> !logged.add(entry.getMessage()));
        NodeLifecycle.current().setMode(mode);
        try {
            assertThat(ConfiguredSettings.encryption(ClusterConfig.load(file), file))
                    .isPresent();
        } finally {
            NodeLifecycle.begin();
            logger.setFilter(null);
        }
        assertThat(logged).hasSize(warnings);
    }
}
