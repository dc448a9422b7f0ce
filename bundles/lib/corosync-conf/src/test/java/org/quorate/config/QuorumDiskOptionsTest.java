package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumDiskOptionsTest {
    private static final String FILE = """
            quorum {
              provider: corosync_votequorum
              device {
                model: disk
                votes: 1
                timeout: 4000
                disk {
                  device: /dev/shared
                  slot_40: 2
                }
              }
            }
            totem {
              version: 2
              cluster_name: shop
            }
            nodelist {
              node {
                nodeid: 1
                name: a
                ring0_addr: 192.0.2.1
              }
              node {
                nodeid: 40
                name: b
                ring0_addr: 192.0.2.2
              }
            }
            """;

    @Test
    void aSlotIsTheNodeIdByDefault() throws Exception {
        var options =
                QuorumDiskOptions.of(ClusterConfig.parse(FILE, "corosync.conf")).orElseThrow();
        assertThat(options.slots()).isEqualTo(Map.of(1, 1, 40, 2));
        assertThat(options.timeoutMillis()).isEqualTo(4000);
        assertThat(options.votes()).isTrue();
    }

    @Test
    void aDiskThatSetupIsVerifyingHasNoVoteAndCausesNoWarning() throws Exception {
        var cluster = ClusterConfig.parse(FILE.replace("model: disk", ""), "corosync.conf");
        assertThat(cluster.quorum().device()).isEmpty();
        assertThat(cluster.warnings()).noneMatch(warning -> warning.toString().contains("quorum.device"));
    }

    @Test
    void aMisspelledModelAndASlotWithoutANodeCauseWarnings() throws Exception {
        assertThat(ClusterConfig.parse(FILE.replace("model: disk", "model: dsik"), "c")
                        .warnings())
                .anyMatch(warning -> warning.toString().contains("the section disk has no effect"));
        assertThat(ClusterConfig.parse(FILE.replace("slot_40: 2", "slot_40: 2\nslot_7: 9"), "c")
                        .warnings())
                .anyMatch(warning -> warning.toString().contains("belongs to no node"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slot_40: 2          | slot_40: 1    | :9: quorum.device.disk.slot_40: found "1", overlaps the slot of node 1; choose a free
            slot_40: 2          | slot_4: 2     | :7: quorum.device.disk.slot_40: is required
            slot_40: 2          | slot_40: 33   | :9: quorum.device.disk.slot_40: found "33", must be a number from 1 to 32
            votes: 1            | votes: 2      | :5: quorum.device.votes: found "2", must be 1 for a quorum disk
            timeout: 4000       | timeout: 4    | :6: quorum.device.timeout: found "4", must be 1000 to 600000
            device: /dev/shared | device: sdb   | :8: quorum.device.disk.device: found "sdb", must be an absolute path
            device: /dev/shared | path: /dev/sd | :8: quorum.device.disk.path: found "/dev/sd", is an unknown key
            """)
    void refusesWithTheLine(String line, String replacement, String message) {
        assertThatThrownBy(() -> ClusterConfig.parse(FILE.replace(line, replacement), "corosync.conf"))
                .hasMessageContaining("corosync.conf" + message);
    }
}
