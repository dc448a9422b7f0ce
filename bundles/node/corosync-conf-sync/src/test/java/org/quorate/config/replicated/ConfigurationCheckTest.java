package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationCheckTest {
    @Test
    void aKeyThatOthersCanReadIsReported(@TempDir Path directory) throws Exception {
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
        assertThat(ConfigurationCheck.localFiles(file))
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).contains(key.toString(), "chmod 400"));

        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
        assertThat(ConfigurationCheck.localFiles(file)).isEmpty();
    }
}
